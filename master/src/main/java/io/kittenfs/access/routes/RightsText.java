package io.kittenfs.access.routes;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Sets;
import io.kittenfs.access.Account;
import io.kittenfs.access.Action;
import io.kittenfs.access.Action.Verb;
import io.kittenfs.access.Credential;
import io.kittenfs.access.Grant;
import io.kittenfs.access.Grants;
import io.kittenfs.access.UserGroup;
import io.kittenfs.access.policy.TokenResolver;
import io.kittenfs.model.bucket.ClusterSettings;
import io.kittenfs.wire.TokenInfo;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Describes what a token may do, for the console and the commands alike. */
final class RightsText {
  private static final int MAX_PHRASES = 20;

  /** The action that stands for each verb. */
  private static final ImmutableMap<Action, Verb> VERBS =
      ImmutableMap.of(
          Action.LIST_BUCKET,
          Verb.LIST,
          Action.GET_OBJECT,
          Verb.GET,
          Action.PUT_OBJECT,
          Verb.PUT,
          Action.DELETE_OBJECT,
          Verb.DELETE);

  private RightsText() {}

  /** Phrases that continue "The token may", such as "read photos/", from its effective grants. */
  static List<String> of(Credential token, TokenResolver resolver, ClusterSettings rules) {
    Account account = token.account();
    Optional<Grants> effective = resolver.withId(token.id()).map(Credential::grants);
    if (effective.isEmpty()) {
      return List.of(
          account.is(Account.Flag.DISABLED) ? "do nothing while disabled" : "do nothing for now");
    }
    Grants grants = effective.get();
    if (grants.all().isEmpty()) {
      return List.of(
          account.groups().stream()
              .filter(name -> rules.groups().getOrDefault(name, UserGroup.EMPTY).disabled())
              .findFirst()
              .map(name -> "do nothing while the group " + name + " is disabled")
              .orElse("do nothing"));
    }
    if (grants.isAdmin()) {
      return List.of("administer the store");
    }
    List<String> allowed = phrases(grants.all(), grants.holds());
    return Stream.concat(
            allowed.isEmpty() ? Stream.of("neither read nor write objects") : allowed.stream(),
            phrases(grants.denied(), false).stream().map(phrase -> TokenInfo.DENIED + phrase))
        .toList();
  }

  /** One phrase for each bucket or folder that has a verb. */
  private static List<String> phrases(List<Grant> grants, boolean holds) {
    Map<String, Set<Verb>> verbsByPlace = new LinkedHashMap<>();
    for (Grant grant : grants) {
      for (Action action : Sets.intersection(VERBS.keySet(), grant.actions())) {
        verbsByPlace
            .computeIfAbsent(placeOf(grant), any -> EnumSet.noneOf(Verb.class))
            .add(VERBS.get(action));
      }
    }
    return Stream.concat(
            verbsByPlace.entrySet().stream()
                .limit(MAX_PHRASES)
                .map(it -> describe(it.getValue(), it.getKey(), holds)),
            Stream.of("use further folders").filter(any -> verbsByPlace.size() > MAX_PHRASES))
        .toList();
  }

  private static String placeOf(Grant grant) {
    String place = grant.prefix().isEmpty() ? "all buckets" : grant.prefix();
    return grant.isPlain() && !grant.isExact() ? place : "a part of " + place;
  }

  private static String describe(Set<Verb> verbs, String place, boolean holds) {
    List<String> words = new ArrayList<>();
    if (verbs.contains(Verb.GET)) {
      words.add(verbs.contains(Verb.LIST) ? "read" : "download from");
    } else if (verbs.contains(Verb.LIST)) {
      words.add("list");
    }
    if (verbs.contains(Verb.PUT)) {
      words.add(verbs.contains(Verb.DELETE) ? "write" : "upload to");
    } else if (verbs.contains(Verb.DELETE)) {
      words.add("delete from");
    }
    return String.join(" and ", words)
        + " "
        + place
        + (holds && !verbs.stream().allMatch(Verb::reads) ? " without destroying anything" : "");
  }
}
