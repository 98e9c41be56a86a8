package io.kittenfs.access;

import io.kittenfs.access.Credential.Right;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * All that a token may do. Immutable.
 *
 * @param holds whether the token's writes must hold the values that they delete or replace
 * @param denied what a Deny forbids. No grant allows any of it, but a public folder could
 */
public record Grants(List<Grant> all, boolean isAdmin, boolean holds, List<Grant> denied) {
  /** Nothing. */
  public static final Grants NONE = new Grants(List.of(), false, false);

  /** Everything. */
  public static final Grants ADMIN =
      new Grants(List.of(new Grant("", false, Action.all(any -> true))), true, false);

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

  /**
   * Whether these grants allow an action. The access checks of all routes end here.
   *
   * @param start a key, or the prefix of all keys that the request is about
   * @param isKey true if {@code start} is a key, false if it is a prefix
   */
  public boolean allow(Action action, String start, boolean isKey) {
    boolean isOne = isKey || action.isList();
    for (Grant grant : all) {
      if (grant.covers(start, isOne) && grant.actions().contains(action)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Whether a Deny forbids a request, or a part of it. The parameters are those of {@link #allow}.
   */
  public boolean deny(Action action, String start, boolean isKey) {
    boolean isOne = isKey || action.isList();
    for (Grant grant : denied) {
      if (grant.actions().contains(action)
          && (grant.covers(start, isOne) || (!isOne && grant.prefix().startsWith(start)))) {
        return true;
      }
    }
    return false;
  }

  /** The grants that apply to a request which states no prefix. */
  public Grants withoutPrefix() {
    return new Grants(
        all.stream().filter(it -> !it.needsPrefix()).toList(), isAdmin, holds, denied);
  }

  /**
   * The prefixes of the grants that have a matching action; the empty prefix stands for all keys.
   */
  public List<String> prefixes(Predicate<Action> wanted) {
    return all.stream()
        .filter(grant -> grant.actions().stream().anyMatch(wanted))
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
        deniedByEither(other));
  }

  /** The intersection of these grants and others. */
  public Grants within(Grants other) {
    return new Grants(
        all.stream()
            .flatMap(own -> other.all.stream().flatMap(theirs -> own.within(theirs).stream()))
            .distinct()
            .toList(),
        isAdmin && other.isAdmin,
        holds || other.holds,
        deniedByEither(other));
  }

  private List<Grant> deniedByEither(Grants other) {
    return Stream.concat(denied.stream(), other.denied.stream()).distinct().toList();
  }
}
