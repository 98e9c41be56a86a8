package io.kittenfs.model.history;

import com.google.common.collect.Lists;
import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import com.google.common.collect.TreeRangeSet;
import io.kittenfs.model.Span;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The times over which a wall clock has jumped ahead while its server ran. They do not count
 * towards the age at which anything is removed. A machine that sleeps looks the same, so its
 * removals are late by the length of the sleep. Data from after a jump is not affected, so nobody
 * has to confirm the time. Times are in milliseconds since 1970. Immutable.
 *
 * @param spans in any order; they are sorted, and joined where they overlap
 */
public record SkippedTime(List<Span> spans) {
  /** For a clock that has not jumped. */
  public static final SkippedTime NONE = new SkippedTime(List.of());

  /** Every heartbeat carries the spans, so their number is limited. */
  private static final int MAX_SPANS = 32;

  /** A step back undoes a jump if their sizes differ by at most the jump divided by this number. */
  private static final int CORRECTION_TOLERANCE_DIVISOR = 10;

  public SkippedTime {
    RangeSet<Long> joined = TreeRangeSet.create();
    spans.stream()
        .filter(span -> !span.isEmpty())
        .forEach(span -> joined.add(Range.closedOpen(span.from(), span.to())));
    spans =
        joined.asRanges().stream()
            .map(range -> new Span(range.lowerEndpoint(), range.upperEndpoint()))
            .toList();
  }

  /** Whether a period has ended by a time, if the skipped time since its start does not count. */
  public boolean hasEnded(Instant start, Instant end, Instant now) {
    long skipped = 0;
    for (Span span : spans) {
      skipped +=
          Math.max(
              0,
              Math.min(span.to(), now.toEpochMilli())
                  - Math.max(span.from(), start.toEpochMilli()));
    }
    return !now.minusMillis(skipped).isBefore(end);
  }

  /** The latest date of anything that has reached this age. */
  public long latestDateWithAge(Duration age, long nowMillis) {
    long date = nowMillis - age.toMillis();
    for (Span span : Lists.reverse(spans)) {
      Span past = span.before(nowMillis);
      if (!past.isEmpty() && past.to() > date) {
        date -= length(past);
      }
    }
    return date;
  }

  /** Adds a jump ahead of this size, which has ended at this time. */
  public SkippedTime afterJump(long jumpMillis, long nowMillis) {
    List<Span> all = new ArrayList<>(spans);
    all.add(new Span(nowMillis - jumpMillis, nowMillis));
    return new SkippedTime(all).limited();
  }

  /** Leaves out the jumps that a step back of this size, to this time, has undone. */
  public SkippedTime afterCorrection(long stepMillis, long nowMillis) {
    List<Span> left = new ArrayList<>(spans);
    if (!left.isEmpty()) {
      long lastJump = length(left.get(left.size() - 1));
      if (Math.abs(lastJump - stepMillis) <= lastJump / CORRECTION_TOLERANCE_DIVISOR) {
        left.remove(left.size() - 1);
      }
    }
    return new SkippedTime(Lists.transform(left, span -> span.before(nowMillis)));
  }

  /**
   * If there are too many spans, moves the one that is nearest to its successor up to it. That
   * makes no age larger.
   */
  private SkippedTime limited() {
    if (spans.size() <= MAX_SPANS) {
      return this;
    }
    int moved =
        IntStream.range(0, spans.size() - 1)
            .boxed()
            .min(Comparator.comparingLong(i -> spans.get(i + 1).from() - spans.get(i).from()))
            .orElseThrow();
    long end = spans.get(moved + 1).from();
    List<Span> fewer = new ArrayList<>(spans);
    fewer.set(moved, new Span(end - length(spans.get(moved)), end));
    return new SkippedTime(fewer);
  }

  private static long length(Span span) {
    return span.to() - span.from();
  }
}
