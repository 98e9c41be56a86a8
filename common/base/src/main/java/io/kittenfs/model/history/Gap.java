package io.kittenfs.model.history;

import com.google.common.base.Ascii;
import com.google.common.base.Preconditions;
import com.google.common.base.Strings;
import io.kittenfs.model.Span;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A time during which keys with a prefix may have had values that the history no longer has. A key
 * without an entry for such a time is unknown, not absent. Immutable.
 *
 * @param to the end of the gap, exclusive
 */
public record Gap(String prefix, Instant from, Instant to) {
  /** The most gaps that are kept for one bucket. */
  public static final int MAX_PER_BUCKET = 8;

  private static final int MAX_PREFIX_LENGTH = 128;

  /** Checks what arrives from other nodes. */
  public Gap {
    Objects.requireNonNull(prefix, "prefix");
    Preconditions.checkArgument(
        from.toEpochMilli() <= to.toEpochMilli(), "a gap ends before it begins");
  }

  /** Creates a gap, and shortens a long prefix so that the gap is small enough to store. */
  public static Gap of(String prefix, Span span) {
    // commonPrefix splits no surrogate pair.
    String kept = Strings.commonPrefix(prefix, Ascii.truncate(prefix, MAX_PREFIX_LENGTH, ""));
    return new Gap(
        kept,
        Instant.ofEpochMilli(span.from()),
        Instant.ofEpochMilli(Math.max(span.from(), span.to())));
  }

  public Span span() {
    return new Span(from.toEpochMilli(), to.toEpochMilli());
  }

  public boolean contains(Instant time) {
    return span().contains(time.toEpochMilli());
  }

  public boolean concerns(String key) {
    return key.startsWith(prefix);
  }

  /** Whether another gap adds nothing to this one. */
  public boolean encloses(Gap other) {
    return concerns(other.prefix) && span().encloses(other.span());
  }

  /** The part that concerns keys with a prefix; empty if there is none. */
  public Optional<Gap> restrictedToPrefix(String keyPrefix) {
    return Optional.of(concerns(keyPrefix) ? new Gap(keyPrefix, from, to) : this)
        .filter(part -> part.prefix.startsWith(keyPrefix) && !span().isEmpty());
  }

  /**
   * Adds a gap to the gaps of a bucket. If there are then too many, the two that are nearest in
   * time are merged. This keeps a burst of removals from turning a long, intact period before them
   * into a gap.
   */
  public static List<Gap> add(List<Gap> gaps, Gap added) {
    if (added.span().isEmpty() || gaps.stream().anyMatch(gap -> gap.encloses(added))) {
      return gaps;
    }
    List<Gap> all = new ArrayList<>(gaps);
    all.removeIf(added::encloses);
    all.add(added);
    if (all.size() <= MAX_PER_BUCKET) {
      return all;
    }
    MergeCandidate nearest =
        IntStream.range(0, all.size())
            .boxed()
            .flatMap(
                i -> all.subList(0, i).stream().map(other -> new MergeCandidate(all.get(i), other)))
            .min(
                Comparator.comparingLong(MergeCandidate::distance)
                    .thenComparingInt(pair -> -pair.prefix().length()))
            .orElseThrow();
    all.remove(nearest.one());
    all.remove(nearest.other());
    return add(
        all, of(nearest.prefix(), nearest.one().span().enclosingSpan(nearest.other().span())));
  }

  private record MergeCandidate(Gap one, Gap other) {
    long distance() {
      return Math.max(
          0,
          Math.max(one.span().from(), other.span().from())
              - Math.min(one.span().to(), other.span().to()));
    }

    String prefix() {
      return Strings.commonPrefix(one.prefix, other.prefix);
    }
  }
}
