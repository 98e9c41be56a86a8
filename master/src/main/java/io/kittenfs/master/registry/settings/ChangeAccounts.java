package io.kittenfs.master.registry.settings;

import com.google.common.collect.Iterables;
import io.kittenfs.access.Account;
import io.kittenfs.access.AccountChange;
import io.kittenfs.access.Credential;
import io.kittenfs.access.Person;
import io.kittenfs.access.Session;
import io.kittenfs.access.UserGroup;
import io.kittenfs.access.policy.ParsedPolicy;
import io.kittenfs.access.policy.PolicyVariables;
import io.kittenfs.access.policy.TokenResolver;
import io.kittenfs.access.policy.UserPolicy;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.Refusal;
import io.kittenfs.master.registry.RegistryCommand;
import io.kittenfs.master.registry.RegistrySnapshot;
import io.kittenfs.master.registry.TokenRow;
import io.kittenfs.model.bucket.ClusterSettings;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** Stores users, their policies and their children. Unchanged accounts are not written again. */
public record ChangeAccounts(AccountChange change, Instant time) implements RegistryCommand<Void> {
  /** The most keys that a user may create. */
  private static final int MAX_KEYS_PER_USER = 50;

  /** The most valid links that a token without the admin right may have. */
  private static final int MAX_LINKS_PER_USER = 200;

  /**
   * After this time without a login or a request, a person has no session. It includes a margin,
   * because only the day of a use is recorded.
   */
  private static final Duration IDLE_PERSON_AGE = Session.MAX_DURATION_FOR_PERSON.plusDays(2);

  @Override
  public Applied<Void> applyTo(RegistrySnapshot snapshot) {
    TokenRow row = snapshot.tokens();
    for (Credential token : change.tokens()) {
      row = with(row, token);
    }
    for (String id : change.deleted()) {
      row = without(row, id);
    }
    ClusterSettings rules = groupsAfter(rulesAfter(snapshot.rules()));
    Map<String, ParsedPolicy> parsedByName = new TreeMap<>();
    for (Credential token :
        Iterables.concat(
            change.tokens(), Iterables.filter(row.tokens(), it -> isAffected(it, rules)))) {
      var _ = UserPolicy.grantsOf(token, rules, PolicyVariables.NONE, parsedByName);
    }
    return (row.equals(snapshot.tokens()) ? snapshot : snapshot.with(row)).with(rules).answer(null);
  }

  /** Whether a token depends on the policy or the group of this change. */
  private boolean isAffected(Credential token, ClusterSettings rules) {
    Account account = token.account();
    return (change.group() != null && account.groups().contains(change.group().name()))
        || (change.policy() != null
            && (account.policies().contains(change.policy())
                || account.groups().stream()
                    .anyMatch(name ->
                        rules
                            .groups()
                            .getOrDefault(name, UserGroup.EMPTY)
                            .policies()
                            .contains(change.policy()))));
  }

  private ClusterSettings groupsAfter(ClusterSettings before) {
    AccountChange.GroupChange group = change.group();
    if (group == null) {
      return before;
    }
    if (!Objects.equals(before.groups().get(group.name()), group.before())) {
      throw concurrentChangeError("the group " + group.name());
    }
    Map<String, UserGroup> groups = new TreeMap<>(before.groups());
    groups.compute(group.name(), (name, old) -> group.after());
    return ChangeRules.requireValidSettings(before, before.withGroups(groups, time), false);
  }

  private TokenRow without(TokenRow row, String id) {
    return row.find(it -> it.id().equals(id)).isEmpty()
        ? row
        : row.withoutAndLoginsRevoked(id, time);
  }

  private ClusterSettings rulesAfter(ClusterSettings before) {
    if (change.policy() == null) {
      return before;
    }
    Map<String, String> policies = new TreeMap<>(before.policies());
    policies.compute(change.policy(), (name, old) -> change.document());
    return ChangeRules.requireValidSettings(before, before.withPolicies(policies, time), false);
  }

  private TokenRow with(TokenRow row, Credential token) {
    Optional<Credential> stored =
        row.tokens().stream().filter(it -> it.id().equals(token.id())).findAny();
    if (stored.isEmpty()) {
      TokenRow before =
          token.is(Credential.Kind.PERSON)
              ? prepareForNewPerson(token.account().person(), token, row)
              : row;
      requireMayAdd(before, token);
      return before.with(token);
    }
    long revision = stored.get().account().revision();
    if (stored.get().wasDeleted() || revision != token.account().revision()) {
      throw concurrentChangeError(token.name());
    }
    if (stored.get().equals(token)) {
      return row;
    }
    // A new password ends the token's links, like the URLs that it has signed itself.
    return (stored.get().sha256().equals(token.sha256())
            ? row
            : row.withoutLinksOf(token.id(), time))
        .mergedWith(
            List.of(
                token.with(
                    token.account().withRevision(Math.max(revision + 1, time.toEpochMilli())))));
  }

  /**
   * Prepares the tokens for a person's first login with single sign-on. Refuses if the person
   * exists already, or was removed after this login was issued. If the limit on tokens is near,
   * deletes one idle person who has no valid key and no session.
   */
  private TokenRow prepareForNewPerson(Person person, Credential token, TokenRow row) {
    if (row.find(person::owns).isPresent()) {
      throw concurrentChangeError(token.name());
    }
    if (row.tokens().stream()
        .filter(person::owns)
        .anyMatch(removed -> removed.account().person().since() >= person.since())) {
      throw new Refusal(
          ErrorCode.FORBIDDEN,
          token.name() + " was removed here after the provider issued this token. Log in again.");
    }
    return row.isNearLimit(time)
        ? row.find(it -> isIdlePerson(it, row))
            .map(idle -> row.without(idle.id(), time))
            .orElse(row)
        : row;
  }

  private boolean isIdlePerson(Credential token, TokenRow row) {
    Instant limit = time.minus(IDLE_PERSON_AGE);
    return token.is(Credential.Kind.PERSON)
        && token.account().person().since() < limit.getEpochSecond()
        && token.createdAt().isBefore(limit)
        && !token.account().is(Account.Flag.DISABLED)
        && row.lastUsed()
            .getOrDefault(token.id(), LocalDate.EPOCH)
            .isBefore(LocalDate.ofInstant(limit, ZoneOffset.UTC))
        && row.childrenOf(token.id()).stream().allMatch(key -> key.isExpired(time));
  }

  private void requireMayAdd(TokenRow row, Credential token) {
    String parent = token.account().parent();
    if (row.find(it -> it.accessKey().equals(token.accessKey())).isPresent()) {
      throw concurrentChangeError(token.name());
    }
    if (change.byUser()) {
      requireWithinLimitsOfUser(row, token);
    }
    for (int parents = 1; parent != null && !parent.equals(Credential.ROOT_ID); parents++) {
      String id = parent;
      parent =
          row.find(it -> it.id().equals(id))
              .orElseThrow(() -> concurrentChangeError(token.name()))
              .account()
              .parent();
      if (parents == TokenResolver.MAX_PARENTS) {
        throw new Refusal(
            ErrorCode.CONFLICT, "This parent has too many parents itself. Nothing was changed.");
      }
    }
  }

  private void requireWithinLimitsOfUser(TokenRow row, Credential token) {
    String parent = token.account().parent();
    List<Credential> siblings =
        parent == null
            ? List.of()
            : row.childrenOf(parent).stream()
                .filter(it -> it.is(Credential.Kind.LINK) == token.is(Credential.Kind.LINK))
                .toList();
    if (token.is(Credential.Kind.LINK)) {
      if (siblings.stream().filter(it -> !it.isExpired(time)).count() >= MAX_LINKS_PER_USER) {
        throw new Refusal(
            ErrorCode.CONFLICT,
            "You have "
                + MAX_LINKS_PER_USER
                + " shared links, which is the limit. Withdraw one first.");
      }
    } else if (row.isNearLimit(time) || siblings.size() >= MAX_KEYS_PER_USER) {
      throw new Refusal(
          ErrorCode.CONFLICT,
          "There are too many tokens. Delete one, or ask an admin. Nothing was changed.");
    }
  }

  private static Refusal concurrentChangeError(String name) {
    return new Refusal(
        ErrorCode.PRECONDITION_FAILED,
        "Another request has just changed " + name + ". Nothing was changed; try again.");
  }

  /** Allowed on a full disk, so that a stolen password can always be changed. */
  @Override
  public boolean needsSpace() {
    return false;
  }
}
