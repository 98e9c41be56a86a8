package io.kittenfs.access.signon;

import com.google.common.collect.Sets;
import io.kittenfs.access.Account;
import io.kittenfs.access.AccountChange;
import io.kittenfs.access.Credential;
import io.kittenfs.access.LastSignOn;
import io.kittenfs.access.Person;
import io.kittenfs.access.Session;
import io.kittenfs.access.http.AccessControl;
import io.kittenfs.access.http.OpenIdSettings;
import io.kittenfs.access.policy.PolicyVariables;
import io.kittenfs.access.policy.UserPolicy;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.keys.RuleChanges;
import io.kittenfs.tasks.Scheduler;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the provider's claims about a person, which then determine the rights of that person's
 * keys. The master is contacted only if the claims have changed, and once a day for the {@link
 * LastSignOn}. Thread-safe.
 */
record SignOns(
    AccessControl control,
    RuleChanges changes,
    InstantSource clock,
    Scheduler scheduler,
    RandomGenerator random) {
  /**
   * The most attempts to store a person. Jobs that start together sign on as the same person, so
   * their changes can conflict.
   */
  private static final int MAX_ATTEMPTS = 20;

  private static final Logger LOG = LoggerFactory.getLogger(SignOns.class);

  private static final Duration PAUSE = Duration.ofMillis(100);

  /**
   * Signs a person on, and returns the owner for a new session. A person who is refused loses the
   * rights of earlier logins.
   */
  Session.Owner signOn(Claims claims, OpenIdSettings settings) {
    String name = nameOf(claims, claims.appliedTo(Account.NONE));
    List<String> values = claims.groupClaimValues(settings);
    Set<String> known = UserPolicy.documentsByName(control.rules()).keySet();
    List<String> groups =
        values.stream()
            .filter(value ->
                settings.groups().isEmpty()
                    ? known.contains(value)
                    : settings.groups().containsKey(value))
            .sorted()
            .toList();
    Optional<String> refusal =
        groups.isEmpty()
            ? Optional.of(noPolicyMessage(name, values, settings))
            : policyConflict(name, settings.policiesOf(groups), known);
    Person person =
        new Person(
            settings.id(),
            Credential.hashOf(claims.subject()).toString(),
            settings.claim(),
            refusal.isEmpty() ? groups : List.of(),
            claims.issuedAt().getEpochSecond());
    Optional<Credential> stored = store(person, claims, settings.policiesOf(person.groups()));
    if (refusal.isPresent()) {
      throw refused(refusal.get());
    }
    if (stored.orElseThrow().account().is(Account.Flag.DISABLED)) {
      throw refused("An admin has disabled " + stored.get().name() + ".");
    }
    renew(stored.get());
    return Session.Owner.of(stored.get());
  }

  /** Extends the rights of a person's keys. A sign-on also works while the master is down. */
  private void renew(Credential person) {
    Instant now = clock.instant();
    if (LastSignOn.of(person.account()).filter(it -> it.isRecent(now)).isEmpty()) {
      try {
        changes.signOn(AccountChange.of(new LastSignOn(now).addTo(person)).withByUser(true));
      } catch (KittenException e) {
        if (e.code() != ErrorCode.PRECONDITION_FAILED) {
          LOG.warn("Could not record the sign-on of {}: {}", person.name(), e.getMessage());
        }
      }
    }
  }

  /**
   * The message for a person without a policy. It does not name the groups that give rights, since
   * a user might be able to create one of them.
   */
  private static String noPolicyMessage(
      String name, List<String> claimValues, OpenIdSettings settings) {
    return "%s has no policy here: the claim \"%s\" has %s. %s"
        .formatted(
            name,
            settings.claim(),
            claimValues.isEmpty() ? "nothing" : String.join(", ", claimValues),
            settings.groups().isEmpty()
                ? "An admin can give a group of the provider a policy, as in KITTEN_OIDC_GROUPS='staff=readwrite', or put the name of a policy into that claim."
                : "An admin can add this person to a group that KITTEN_OIDC_GROUPS names, or add a group there.");
  }

  /**
   * The reason why these policies cannot be applied together, if any. A missing policy is an error
   * and is not skipped, because it may have a Deny.
   */
  private Optional<String> policyConflict(
      String personName, Set<String> policies, Set<String> existingPolicies) {
    Set<String> missing = Sets.difference(policies, existingPolicies);
    if (!missing.isEmpty()) {
      return Optional.of(
          "KITTEN_OIDC_GROUPS gives %s the policy %s, which does not exist. An admin can create it with mc admin policy create."
              .formatted(personName, String.join(", ", missing)));
    }
    try {
      var _ =
          UserPolicy.grantsOf(
              Credential.withoutRights(personName, clock.instant(), random)
                  .with(Account.NONE.withPolicies(policies)),
              control.rules(),
              PolicyVariables.NONE);
      return Optional.empty();
    } catch (KittenException e) {
      return Optional.of(
          "%s cannot have the policies %s together. %s"
              .formatted(
                  personName,
                  String.join(", ", policies),
                  e.getMessage().replace(" Nothing was changed.", "")));
    }
  }

  /**
   * Stores a person, and returns once this node sees the result. Empty for an unknown person
   * without a policy, who is not stored.
   */
  private Optional<Credential> store(Person person, Claims claims, Set<String> policies) {
    for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
      Optional<Credential> stored =
          control.storedTokens().stream()
              .filter(person::owns)
              .min(Comparator.comparing(Credential::createdAt).thenComparing(Credential::id));
      if (stored.isEmpty() && policies.isEmpty()) {
        return stored;
      }
      Account account = claims.appliedTo(stored.map(Credential::account).orElse(Account.NONE));
      // A person keeps their name, so that an admin who knows it still finds them.
      String name =
          stored
              .filter(any -> Claims.nameIn(account).isEmpty())
              .map(Credential::name)
              .orElseGet(() -> nameOf(claims, account));
      Credential before =
          stored.orElseGet(() -> Credential.ofPerson(name, person, clock.instant(), random));
      Person earlier = before.account().person();
      boolean hasSameRights = Set.copyOf(before.account().policies()).equals(policies);
      boolean isOutdated = earlier.since() > person.since();
      if (hasSameRights
          && (isOutdated
              || (before.name().equals(name)
                  && before.account().equals(account)
                  && earlier.groups().equals(person.groups())))) {
        return stored;
      }
      if (isOutdated) {
        throw refused(
            "The provider has named other groups for "
                + name
                + " since it issued this token. Get a new one.");
      }
      // A change of policies ends the earlier sessions, so that no session gets more rights than
      // its own login gave it. After a lapse, all of them have expired, and the links must stay.
      Instant now = clock.instant();
      boolean keepsSecret =
          hasSameRights
              || LastSignOn.of(before.account()).filter(it -> it.hasLapsed(now)).isPresent();
      sendToMaster(
          new LastSignOn(now)
              .addTo(
                  (keepsSecret ? before : before.withNewTokenText(random))
                      .named(name)
                      .with(account.withPerson(person).withPolicies(policies))));
    }
    throw new KittenException(
        ErrorCode.UNAVAILABLE, "This machine has not learned of the login yet. Try again.");
  }

  private static String nameOf(Claims claims, Account account) {
    return Person.tokenName(Claims.nameIn(account).orElseGet(claims::subject));
  }

  private void sendToMaster(Credential token) {
    try {
      changes.signOn(AccountChange.of(token).withByUser(true));
    } catch (KittenException e) {
      switch (e.code()) {
        case PRECONDITION_FAILED -> scheduler.sleepUninterruptibly(PAUSE);
        case FORBIDDEN, CONFLICT -> throw refused(e.getMessage());
        default ->
            throw new KittenException(
                ErrorCode.UNAVAILABLE, "The login cannot be stored now. " + e.getMessage(), e);
      }
    }
  }

  private static KittenException refused(String message) {
    return new KittenException(ErrorCode.FORBIDDEN, message);
  }
}
