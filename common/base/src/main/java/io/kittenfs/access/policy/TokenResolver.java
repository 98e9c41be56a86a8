package io.kittenfs.access.policy;

import com.google.common.base.Suppliers;
import com.google.common.collect.Comparators;
import io.kittenfs.access.Account;
import io.kittenfs.access.Credential;
import io.kittenfs.access.Grants;
import io.kittenfs.access.Rights;
import io.kittenfs.error.KittenException;
import io.kittenfs.model.bucket.ClusterSettings;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Computes the effective grants for a snapshot of the tokens, from their accounts and their
 * parents. Thread-safe.
 */
public final class TokenResolver {
  /**
   * The maximum length of a token's chain of parents. Rotating a token may make the chain one
   * longer.
   */
  public static final int MAX_PARENTS = 4;

  private final Map<String, Credential> byId = new HashMap<>();
  private final Set<String> endedSessions = new HashSet<>();
  private final ClusterSettings settings;
  private final Supplier<Map<String, Rights>> ofBuckets;
  private final Map<String, Optional<Credential>> resolvedById = new ConcurrentHashMap<>();
  private final Map<String, ParsedPolicy> parsedByName = new ConcurrentHashMap<>();

  /**
   * @param tokens the stored tokens, and the token of the root user
   */
  public TokenResolver(Stream<Credential> tokens, ClusterSettings settings) {
    tokens.forEach(token -> {
      if (token.is(Credential.Kind.ENDED_SESSION)) {
        endedSessions.add(token.id());
      } else if (!token.wasDeleted()) {
        byId.putIfAbsent(token.id(), token);
      }
    });
    this.settings = settings;
    this.ofBuckets = Suppliers.memoize(() -> PublicPolicies.limitsOfUsers(settings));
  }

  /**
   * The token with its effective grants; empty if it or a parent is deleted or disabled. The result
   * may have expired.
   */
  public Optional<Credential> withId(String id) {
    return byId.containsKey(id)
        ? resolvedById.computeIfAbsent(id, any -> resolve(id, MAX_PARENTS + 1))
        : Optional.empty();
  }

  private Optional<Credential> resolve(String id, int maxParents) {
    Credential token = byId.get(id);
    if (token == null || maxParents < 0 || token.account().is(Account.Flag.DISABLED)) {
      return Optional.empty();
    }
    if (token.account().parent() == null) {
      return Optional.of(
          token.resolved(ownGrants(token).withOfBuckets(ofBuckets.get()), token.expiresAt()));
    }
    return resolve(token.account().parent(), maxParents - 1)
        .map(parent ->
            token.resolved(
                ownGrants(token).inside(parent.grants()),
                Comparators.min(
                    token.expiresAt(),
                    parent.expiresAt(),
                    Comparator.nullsLast(Comparator.naturalOrder()))));
  }

  /** Whether the holder of the session with this access key has logged out. */
  public boolean wasLoggedOut(String accessKey) {
    return endedSessions.contains(accessKey);
  }

  /** How often the token with this id and its parents have been disabled, taken together. */
  public int suspensionsOf(String id) {
    return Stream.iterate(byId.get(id), Objects::nonNull, it -> byId.get(it.account().parent()))
        .limit(MAX_PARENTS + 2)
        .mapToInt(it -> it.account().suspensions())
        .sum();
  }

  /** The variables in the policies of a token are those of its topmost parent. */
  public PolicyVariables variablesOf(Credential token) {
    Credential owner = token;
    for (int i = 0; i <= MAX_PARENTS && byId.containsKey(owner.account().parent()); i++) {
      owner = byId.get(owner.account().parent());
    }
    return PolicyVariables.of(owner);
  }

  private Grants ownGrants(Credential token) {
    try {
      return token.account().equals(Account.NONE)
          ? token.grants()
          : UserPolicy.grantsOf(token, settings, variablesOf(token), parsedByName);
    } catch (KittenException e) {
      // The token's policies cannot be compiled, for example after a restore of the token without
      // its policy.
      return Grants.NONE;
    }
  }
}
