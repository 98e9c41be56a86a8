package io.kittenfs.access.routes;

import com.google.common.collect.Maps;
import io.kittenfs.access.Account;
import io.kittenfs.access.AccountChange;
import io.kittenfs.access.Action;
import io.kittenfs.access.Credential;
import io.kittenfs.access.Grant;
import io.kittenfs.access.Grants;
import io.kittenfs.access.OwnRights;
import io.kittenfs.access.UserGroup;
import io.kittenfs.access.http.Access;
import io.kittenfs.access.http.AccessControl;
import io.kittenfs.access.policy.PolicyVariables;
import io.kittenfs.access.policy.TokenResolver;
import io.kittenfs.access.policy.UserPolicy;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.Json;
import io.kittenfs.http.JsonBodies;
import io.kittenfs.http.server.Routes;
import io.kittenfs.model.bucket.ClusterSettings;
import io.kittenfs.wire.UserChange;
import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Lets admins change the rights, the groups and the status of a user. Thread-safe. */
record UserRoutes(
    Supplier<CurrentTokens> current, AccessControl control, Consumer<AccountChange> changes) {
  private static final int BODY_LIMIT = 8 << 10;

  /** The limit on a user's own rights as JSON. It is small because every worker stores them. */
  private static final int MAX_RIGHTS_BYTES = 16 << 10;

  private static final Set<String> FIELDS =
      Set.of("give", "take", "remove", "join", "leave", "admin", "disabled");
  private static final String REQUEST_HELP =
      "Send a JSON object with some of give, take, remove, join, leave, admin and disabled, such as"
          + " {\"give\": [{\"prefix\": \"photos/\", \"actions\": [\"list\", \"get\"]}], \"take\": [\"inbox/\"], \"join\": [\"staff\"]}.";

  void addTo(Routes routes) {
    routes
        .openTo(Access.ADMINS_AND_THEIR_SESSIONS)
        .get(
            "/tokens/groups", exchange -> Json.write(exchange, 200, current.get().rules().groups()))
        .post("/tokens/{id}/change", this::change);
  }

  private void change(Exchange exchange) throws IOException {
    UserChange change =
        JsonBodies.parseStrictly(
            JsonBodies.body(exchange, BODY_LIMIT, REQUEST_HELP),
            UserChange.class,
            FIELDS,
            REQUEST_HELP);
    boolean changesRights = change.changesOwnRights() || change.changesGroups();
    if ((!changesRights && change.disabled() == null)
        || change.give().stream().anyMatch(grant -> grant.actions().isEmpty())) {
      throw KittenException.invalid(REQUEST_HELP);
    }
    change.give().forEach(grant -> Grant.requireFolder(grant.prefix()));
    Optional<Credential> sender = control.tokenOf(exchange);
    sender.filter(any -> change.mayAddRights()).ifPresent(Credential::requireNoSession);
    CurrentTokens tokens = current.get();
    Credential user = tokens.require(exchange.pathParameter("id"), any -> true);
    Credential changed = changesRights ? withChangedRights(user, change, tokens.rules()) : user;
    if (change.disabled() != null) {
      changed = changed.with(changed.account().withStatus(change.disabled(), true));
    }
    if (sender.isPresent()) {
      requireStillAdmin(sender.get(), changed, tokens);
    }
    changes.accept(AccountChange.of(changed));
    CurrentTokens after = current.get();
    Json.write(exchange, 200, after.describe(after.require(user.id(), any -> true)));
  }

  /** Keeps an admin from locking themselves out, also through a change of their key's owner. */
  private static void requireStillAdmin(
      Credential sender, Credential changed, CurrentTokens tokens) {
    Map<String, Credential> all = tokens.possibleParents();
    TokenResolver after =
        new TokenResolver(Stream.concat(Stream.of(changed), all.values().stream()), tokens.rules());
    if (all.containsKey(sender.id())
        && after.withId(sender.id()).filter(it -> it.has(Credential.Right.ADMIN)).isEmpty()) {
      throw conflict(
          "This would end your own admin right. Ask another admin, or use the store's secret.");
    }
  }

  private static Credential withChangedRights(
      Credential user, UserChange change, ClusterSettings rules) {
    if (!user.is(Credential.Kind.USER)) {
      throw conflict(
          user.is(Credential.Kind.PERSON)
              ? "The rights of "
                  + user.name()
                  + " come from the groups at the provider. Change them there."
              : user.name()
                  + " is a token, not a user. Create another token with the rights that you want.");
    }
    Credential changed = user.with(user.account().withGroups(groupsAfter(user, change, rules)));
    if (!change.changesOwnRights()) {
      return changed;
    }
    OwnRights before = OwnRights.of(user);
    OwnRights rights =
        new OwnRights(Objects.requireNonNullElse(change.admin(), before.admin()), before.grants());
    for (String prefix : change.take()) {
      rights = rights.without(prefix);
    }
    requireTaken(rights.givenTo(changed), change, rules);
    for (String prefix : change.take()) {
      // The name may be misspelled, and the user would keep what the admin meant to take.
      if (before.without(prefix).equals(before)) {
        throw conflict(user.name() + " does not have " + nameOf(prefix) + ".");
      }
    }
    for (String prefix : change.remove()) {
      if (before.withoutGrantFor(prefix).equals(before)) {
        throw conflict(user.name() + " has no grant for " + nameOf(prefix) + ".");
      }
      rights = rights.withoutGrantFor(prefix);
    }
    for (Grant.PrefixAndVerbs grant : change.give()) {
      rights = rights.with(grant);
    }
    change.give().forEach(rights::requireEffective);
    if (WireJson.write(rights).length > MAX_RIGHTS_BYTES) {
      throw conflict(
          user.name() + " has too many buckets and folders. Use a policy with a pattern instead.");
    }
    Credential after = rights.givenTo(changed);
    if (Objects.equals(change.admin(), true) && !grantsOf(after, rules).denied().isEmpty()) {
      throw conflict(
          user.name()
              + " has a policy with a Deny, which an admin could remove. Detach that policy first.");
    }
    return after;
  }

  private static List<String> groupsAfter(
      Credential user, UserChange change, ClusterSettings rules) {
    List<String> groups = new ArrayList<>(user.account().groups());
    for (String name : change.leave()) {
      if (!groups.remove(name)) {
        throw conflict(user.name() + " is not in the group " + name + ".");
      }
    }
    for (String name : change.join()) {
      if (!rules.groups().containsKey(name)) {
        throw conflict("There is no group " + name + ". `mc admin group add` creates one.");
      }
      groups.add(name);
    }
    return groups;
  }

  /** Refuses to report success while the user still has, by another way, what was to be taken. */
  private static void requireTaken(Credential user, UserChange change, ClusterSettings rules) {
    // A disabled group hides its members' rights only for now.
    ClusterSettings enabled =
        rules.withGroups(
            Maps.transformValues(rules.groups(), it -> new UserGroup(it.policies(), false)));
    if (Objects.equals(change.admin(), false) && grantsOf(user, enabled).isAdmin()) {
      throw conflict(
          user.name()
              + " would still be an admin, through "
              + sourceOf(Grants::isAdmin, user, enabled)
              + ". Take that first.");
    }
    Predicate<Action> isOnObjects = action -> action.appliesToObject() || action.isList();
    for (String prefix : change.take()) {
      Predicate<Grants> hasPrefix =
          grants ->
              prefix.isEmpty()
                  ? Action.all(isOnObjects).stream()
                      .anyMatch(action -> grants.allow(action, "", false))
                  : grants.allowAny(isOnObjects, prefix);
      if (hasPrefix.test(grantsOf(user, enabled))) {
        throw conflict(
            "%s would still have %s, through %s. Take that first."
                .formatted(user.name(), nameOf(prefix), sourceOf(hasPrefix, user, enabled)));
      }
    }
  }

  private static Grants grantsOf(Credential user, ClusterSettings rules) {
    return UserPolicy.grantsOf(user, rules, PolicyVariables.of(user));
  }

  private static String nameOf(String prefix) {
    return prefix.isEmpty() ? "all buckets" : prefix;
  }

  /** Names the first of a user's rights, groups and policies that meets a condition by itself. */
  private static String sourceOf(
      Predicate<Grants> condition, Credential user, ClusterSettings rules) {
    OwnRights own = OwnRights.of(user);
    Credential bare = new OwnRights(false, List.of()).givenTo(user).with(Account.NONE);
    Map<String, Account> sources = new LinkedHashMap<>();
    own.grants()
        .forEach(it ->
            sources.put(
                "the right to " + nameOf(it.prefix()), Account.NONE.withGrants(List.of(it))));
    user.account()
        .groups()
        .forEach(it -> sources.put("the group " + it, Account.NONE.withGroups(List.of(it))));
    user.account()
        .policies()
        .forEach(it -> sources.put("the policy " + it, Account.NONE.withPolicies(List.of(it))));
    return own.admin()
        ? "the admin right"
        : sources.keySet().stream()
            .filter(name -> condition.test(grantsOf(bare.with(sources.get(name)), rules)))
            .findFirst()
            .orElse("several policies together");
  }

  private static KittenException conflict(String reason) {
    return new KittenException(ErrorCode.CONFLICT, reason + " Nothing was changed.");
  }
}
