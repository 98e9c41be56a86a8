package io.kittenfs.access;

import com.google.common.collect.Sets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Some actions on the keys with a prefix. Immutable.
 *
 * @param isExact whether it is for the one key, or the one list, that equals the prefix
 * @param needsPrefix whether it is only for lists that state a prefix, as a condition on {@code
 *     s3:prefix} is
 */
public record Grant(String prefix, boolean isExact, Set<Action> actions, boolean needsPrefix) {
  /** One without a condition. */
  public Grant(String prefix, boolean isExact, Set<Action> actions) {
    this(prefix, isExact, actions, false);
  }

  /** A grant as people give it. */
  public record Given(String prefix, List<Action.Verb> actions) {
    /** Checks what arrives from others. */
    public Given {
      Objects.requireNonNull(prefix, "prefix");
      actions = List.copyOf(actions);
    }

    /** All that its words include. */
    public Grant grant() {
      return new Grant(prefix, false, Action.all(action -> actions.contains(action.verb())));
    }
  }

  boolean covers(String start, boolean isOne) {
    return isExact ? isOne && start.equals(prefix) : start.startsWith(prefix);
  }

  /** What both allow. */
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
