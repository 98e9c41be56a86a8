package io.kittenfs.access.routes;

import com.google.common.collect.Streams;
import io.kittenfs.access.Account;
import io.kittenfs.access.Action.Verb;
import io.kittenfs.access.Credential;
import io.kittenfs.access.Grant;
import io.kittenfs.access.Grants;
import io.kittenfs.access.OwnRights;
import io.kittenfs.access.UserGroup;
import io.kittenfs.access.policy.TokenResolver;
import io.kittenfs.model.bucket.ClusterSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Describes what a token may do, for the console and the commands alike. */
final class RightsText {
  private RightsText() {}

  /** Phrases that continue "The token may", such as "read photos/". */
  static List<String> of(Credential token, TokenResolver resolver, ClusterSettings rules) {
    Account account = token.account();
    Optional<Grants> effective = resolver.withId(token.id()).map(Credential::grants);
    Optional<String> disabledGroup =
        account.groups().stream()
            .filter(name -> rules.groups().getOrDefault(name, UserGroup.EMPTY).disabled())
            .findFirst();
    if (effective.isEmpty()) {
      return List.of(
          account.is(Account.Flag.DISABLED) ? "do nothing while disabled" : "do nothing for now");
    }
    if (effective.get().all().isEmpty()) {
      return List.of(
          "do nothing"
              + disabledGroup.map(name -> " while the group " + name + " is disabled").orElse(""));
    }
    Optional<String> parent =
        Optional.ofNullable(account.parent()).flatMap(resolver::withId).map(Credential::name);
    if (parent.isPresent() && account.is(Account.Flag.INHERITS)) {
      return List.of("do what " + parent.get() + " may");
    }
    if (effective.get().isAdmin()) {
      return List.of("administer the store");
    }
    String limit =
        parent
            .map(name -> ", as far as " + name + " may")
            .orElse(effective.get().denied().isEmpty() ? "" : ", unless a policy denies it");
    return phrases(token, effective.get().holds()).map(phrase -> phrase + limit).toList();
  }

  private static Stream<String> phrases(Credential token, boolean holds) {
    OwnRights own = OwnRights.of(token);
    Account account = token.account();
    return Streams.concat(
        own.admin()
            ? Stream.of("read and write all buckets")
            : own.grants().stream().map(grant -> describe(grant, holds)),
        account.policies().stream().map(name -> "do what the policy " + name + " allows"),
        Stream.ofNullable(account.policy()).map(any -> "do what its own policy allows"),
        account.groups().stream().map(name -> "do what the group " + name + " may"));
  }

  private static String describe(Grant.PrefixAndVerbs grant, boolean holds) {
    List<Verb> verbs = grant.actions();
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
        + (grant.prefix().isEmpty() ? "all buckets" : grant.prefix())
        + (holds && !verbs.stream().allMatch(Verb::reads) ? " without destroying anything" : "");
  }
}
