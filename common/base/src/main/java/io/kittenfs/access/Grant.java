package io.kittenfs.access;

import com.google.common.collect.Sets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Some actions on the keys with a prefix. Immutable.
 *
 * @param isExact whether the grant covers only the key that equals the prefix, or only a list with
 *     exactly this prefix
 * @param needsPrefix whether the grant is only for lists that state a prefix, as a condition on
 *     {@code s3:prefix} is
 */
public record Grant(String prefix, boolean isExact, Set<Action> actions, boolean needsPrefix) {
  /** A grant without a condition on {@code s3:prefix}. */
  public Grant(String prefix, boolean isExact, Set<Action> actions) {
    this(prefix, isExact, actions, false);
  }

  /** A grant as people write it: a prefix and some verbs. */
  public record Given(String prefix, List<Action.Verb> actions) {
    /** Validates a grant that was received. */
    public Given {
      Objects.requireNonNull(prefix, "prefix");
      actions = List.copyOf(actions);
    }

    /** Expands the verbs to a grant with all their actions. */
    public Grant grant() {
      return new Grant(prefix, false, Action.all(action -> actions.contains(action.verb())));
    }
  }

  boolean covers(String start, boolean isOne) {
    return isExact ? isOne && start.equals(prefix) : start.startsWith(prefix);
  }

  /** The intersection of two grants; empty if they have nothing in common. */
  public Optional<Grant> within(Grant other) {
    Grant inner =
        covers(other.prefix, other.isExact) ? other : other.covers(prefix, isExact) ? this : null;
    return Optional.ofNullable(inner)
        .map(
            it ->
                new Grant(
                    it.prefix,
                    it.isExact,
                    Sets.immutableEnumSet(Sets.intersection(actions, other.actions)),
                    needsPrefix || other.needsPrefix))
        .filter(it -> !it.actions.isEmpty());
  }
}
