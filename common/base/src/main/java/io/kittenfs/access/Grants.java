package io.kittenfs.access;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import io.kittenfs.access.Credential.Right;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * All that a token may do. Immutable.
 *
 * @param holds whether the token's writes must hold the values that they delete or replace
 * @param denied what a Deny forbids, whatever a grant or a public folder allows
 * @param uploadOnly the prefixes of the grants that were written with the verb put, and without
 *     delete. Policies add none, because PutObject replaces objects as it does at AWS
 */
public record Grants(
    List<Grant> all, boolean isAdmin, boolean holds, List<Grant> denied, Set<String> uploadOnly) {
  /** Nothing. */
  public static final Grants NONE = new Grants(List.of(), false, false);

  /** Everything. */
  public static final Grants ADMIN =
      new Grants(List.of(new Grant("", false, Action.all(any -> true))), true, false);

  /** Clears the admin right if there is any Deny, because an admin could remove the Deny. */
  public Grants {
    isAdmin &= denied.isEmpty();
  }

  /** Grants that hold nothing because of their verbs. */
  public Grants(List<Grant> all, boolean isAdmin, boolean holds, List<Grant> denied) {
    this(all, isAdmin, holds, denied, Set.of());
  }

  /** Grants without a Deny. */
  public Grants(List<Grant> all, boolean isAdmin, boolean holds) {
    this(all, isAdmin, holds, List.of());
  }

  /**
   * The grants that some rights give for some prefixes, or for all keys if there are no prefixes.
   */
  static Grants of(List<Right> rights, List<String> prefixes) {
    boolean holds = rights.contains(Right.SAFE_WRITE);
    boolean isAdmin = rights.contains(Right.ADMIN);
    Set<Action> actions =
        Action.all(
            action ->
                isAdmin
                    || (action.verb().reads()
                        ? rights.contains(Right.READ)
                        : holds || rights.contains(Right.WRITE)));
    return actions.isEmpty()
        ? NONE
        : new Grants(
            (prefixes.isEmpty() ? List.of("") : prefixes)
                .stream().map(prefix -> new Grant(prefix, false, actions)).toList(),
            isAdmin,
            holds);
  }

  /** The grants that people have written as prefixes and verbs. */
  public static Grants ofVerbs(List<Grant.PrefixAndVerbs> written, boolean holds) {
    return new Grants(
        written.stream().map(Grant.PrefixAndVerbs::grant).toList(),
        false,
        holds,
        List.of(),
        written.stream()
            .filter(
                it ->
                    it.actions().contains(Action.Verb.PUT)
                        && !it.actions().contains(Action.Verb.DELETE))
            .map(Grant.PrefixAndVerbs::prefix)
            .collect(ImmutableSet.toImmutableSet()));
  }

  /**
   * Whether a write must hold the former value of this key. Otherwise, a token that may only upload
   * could destroy an object by replacing it.
   */
  public boolean holdFormerValueOf(String key) {
    return holds
        || (!uploadOnly.isEmpty()
            && uploadOnly.stream().anyMatch(key::startsWith)
            && !allow(Action.DELETE_OBJECT, key, true));
  }

  /**
   * Whether these grants allow an action. The access checks of all routes end here.
   *
   * @param keyOrPrefix a key, or the prefix of all keys that the request is about
   * @param isKey true if {@code keyOrPrefix} is a key, false if it is a prefix
   */
  public boolean allow(Action action, String keyOrPrefix, boolean isKey) {
    boolean isOne = isKey || action.isList();
    for (Grant grant : all) {
      if (grant.covers(keyOrPrefix, isOne)
          && grant.actions().contains(action)
          && grant.delimiters().isEmpty()) {
        return !deny(action, keyOrPrefix, isKey);
      }
    }
    return false;
  }

  /**
   * Whether a Deny forbids a request, or a part of it. The parameters are those of {@link #allow}.
   */
  public boolean deny(Action action, String keyOrPrefix, boolean isKey) {
    // A listing whose prefix has no slash spans several buckets, so a Deny for any of these
    // buckets forbids it.
    boolean isOne =
        isKey
            || (action.isList() && keyOrPrefix.contains("/"))
            || action == Action.LIST_ALL_MY_BUCKETS;
    for (Grant grant : denied) {
      if (grant.actions().contains(action)
          && (isOne ? grant.covers(keyOrPrefix, true) : grant.mayCoverKeysUnder(keyOrPrefix))) {
        return true;
      }
    }
    return false;
  }

  /**
   * The grants that apply to one list request, with their conditions on the prefix and the
   * delimiter evaluated. Until this method is called, a grant with a condition on the delimiter
   * allows nothing, and a Deny with such a condition always applies.
   *
   * @param hasPrefix whether the request states a prefix
   */
  public Grants forList(boolean hasPrefix, Optional<String> delimiter) {
    return new Grants(
        forDelimiter(all, delimiter).filter(it -> hasPrefix || !it.needsPrefix()).toList(),
        isAdmin,
        holds,
        forDelimiter(denied, delimiter).toList(),
        uploadOnly);
  }

  private static Stream<Grant> forDelimiter(List<Grant> grants, Optional<String> delimiter) {
    return grants.stream()
        .filter(
            it ->
                it.delimiters().isEmpty()
                    || delimiter.filter(it.delimiters()::contains).isPresent())
        .map(it -> it.delimiters().isEmpty() ? it : it.withDelimiters(Set.of()));
  }

  /** Whether a matching action may be allowed for some keys with this prefix. */
  public boolean allowAny(Predicate<Action> actionFilter, String keyPrefix) {
    return all.stream()
        .filter(grant -> grant.mayCoverKeysUnder(keyPrefix))
        .flatMap(grant -> grant.actions().stream())
        .anyMatch(action -> actionFilter.test(action) && !denyAll(action, keyPrefix));
  }

  private boolean denyAll(Action action, String keyPrefix) {
    return denied.stream()
        .anyMatch(
            it ->
                it.actions().contains(action)
                    && !it.needsPrefix()
                    && it.delimiters().isEmpty()
                    && it.covers(keyPrefix, false));
  }

  /**
   * The prefixes of the grants that have a matching action; the empty prefix stands for all keys.
   * Patterns and a Deny may allow less.
   */
  public List<String> prefixes(Predicate<Action> actionFilter) {
    return all.stream()
        .filter(grant -> grant.actions().stream().anyMatch(actionFilter))
        .map(Grant::prefix)
        .distinct()
        .toList();
  }

  /** The union of these grants and others. */
  public Grants plus(Grants other) {
    return new Grants(
        Stream.concat(all.stream(), other.all.stream()).distinct().toList(),
        isAdmin || other.isAdmin,
        holds || other.holds,
        deniedByEither(other),
        Sets.union(uploadOnly, other.uploadOnly).immutableCopy());
  }

  /** The intersection of these grants and others. */
  public Grants intersection(Grants other) {
    return new Grants(
        all.stream()
            .flatMap(own -> other.all.stream().flatMap(theirs -> own.intersection(theirs).stream()))
            .distinct()
            .toList(),
        isAdmin && other.isAdmin,
        holds || other.holds,
        deniedByEither(other),
        Sets.union(uploadOnly, other.uploadOnly).immutableCopy());
  }

  private List<Grant> deniedByEither(Grants other) {
    return Stream.concat(denied.stream(), other.denied.stream()).distinct().toList();
  }
}
