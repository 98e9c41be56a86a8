package io.kittenfs.access;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import io.kittenfs.error.KittenException;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A permission to perform a set of actions on the keys that have a prefix. Immutable.
 *
 * @param isExact whether the grant covers only the key that equals the prefix, or only a list with
 *     exactly this prefix
 * @param needsPrefix whether the grant is only for lists that state a prefix, as a condition on
 *     {@code s3:prefix} is
 * @param patterns a key must also match each of these
 * @param delimiters if there are any, the grant is only for lists with one of them
 */
@RecordBuilder
public record Grant(
    String prefix,
    boolean isExact,
    Set<Action> actions,
    boolean needsPrefix,
    List<KeyPattern> patterns,
    Set<String> delimiters)
    implements GrantBuilder.With {
  /** A grant without patterns and conditions. */
  public Grant(String prefix, boolean isExact, Set<Action> actions) {
    this(prefix, isExact, actions, false, List.of(), Set.of());
  }

  /** The grant for the keys that match a pattern. */
  public static Grant of(KeyPattern pattern, Set<Action> actions) {
    if (pattern.part() == KeyPattern.KeyPart.OBJECT) {
      return new Grant("", false, actions).withPatterns(List.of(pattern));
    }
    Grant plain = new Grant(pattern.literalPrefix(), pattern.isExact(), actions);
    return pattern.isExact() || pattern.isPrefix() ? plain : plain.withPatterns(List.of(pattern));
  }

  /**
   * Refuses the prefix of a new token or grant if it ends within a name: {@code pub} would also
   * open {@code pub-private/}. Stored prefixes are not checked.
   */
  public static void requireFolder(String prefix) {
    if (!prefix.isEmpty() && !prefix.endsWith("/")) {
      throw KittenException.invalid(
          ("The prefix \"%1$s\" would also match \"%1$s-private/\". For a bucket or folder, write \"%1$s/\"."
                  + " For one object, or for all names that begin alike, use a policy.")
              .formatted(prefix));
    }
  }

  /** A grant as people write it: a prefix and some verbs. */
  public record PrefixAndVerbs(String prefix, List<Action.Verb> actions) {
    /** Validates a grant that was received. */
    public PrefixAndVerbs {
      Objects.requireNonNull(prefix, "prefix");
      actions = List.copyOf(actions);
    }

    /** Expands the verbs to a grant with all their actions. */
    public Grant grant() {
      return new Grant(prefix, false, Action.all(action -> actions.contains(action.verb())));
    }
  }

  boolean covers(String keyOrPrefix, boolean isWholeKey) {
    return contains(keyOrPrefix, isWholeKey)
        && (patterns.isEmpty()
            || patterns.stream().allMatch(it -> it.covers(keyOrPrefix, isWholeKey)));
  }

  private boolean contains(String keyOrPrefix, boolean isWholeKey) {
    return isExact ? isWholeKey && keyOrPrefix.equals(prefix) : keyOrPrefix.startsWith(prefix);
  }

  /** Whether it may cover any key with this prefix. */
  boolean mayCoverKeysUnder(String keyPrefix) {
    return (contains(keyPrefix, false) || prefix.startsWith(keyPrefix))
        && patterns.stream().allMatch(it -> it.mayMatchKeysUnder(keyPrefix));
  }

  /**
   * Whether this grant has no key patterns and no condition on the delimiter, so that its prefix
   * alone determines the keys that it covers.
   */
  public boolean isPlain() {
    return patterns.isEmpty() && delimiters.isEmpty();
  }

  /** The intersection of two grants; empty if they clearly have nothing in common. */
  public Optional<Grant> intersection(Grant other) {
    Grant inner =
        contains(other.prefix, other.isExact)
            ? other
            : other.contains(prefix, isExact) ? this : null;
    boolean haveDelimiters = !delimiters.isEmpty() && !other.delimiters.isEmpty();
    Set<String> common =
        ImmutableSet.copyOf(
            haveDelimiters
                ? Sets.intersection(delimiters, other.delimiters)
                : Sets.union(delimiters, other.delimiters));
    if (inner == null || (haveDelimiters && common.isEmpty())) {
      return Optional.empty();
    }
    return Optional.of(
            new Grant(
                inner.prefix,
                inner.isExact,
                Sets.immutableEnumSet(Sets.intersection(actions, other.actions)),
                needsPrefix || other.needsPrefix,
                Stream.concat(patterns.stream(), other.patterns.stream()).distinct().toList(),
                common))
        .filter(it -> !it.actions.isEmpty());
  }
}
