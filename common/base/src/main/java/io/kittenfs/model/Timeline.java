package io.kittenfs.model;

import java.util.List;

/**
 * The periods in which a value was the current value of its key, where they cannot be derived from
 * the value's id and the time of its deletion, for example after an undo. Times are in milliseconds
 * since 1970. Immutable.
 *
 * @param earlier the spans before its last one, the oldest first
 * @param since the start of its last span; 0 for the time in its id, {@link Span#OPEN_END_MILLIS}
 *     if it has only earlier ones
 * @param lost encloses the periods of earlier values of the key that were kept for undo and that
 *     this value has displaced
 * @param expiringSince when it got a time to live that it was stored without; else 0
 */
public record Timeline(List<Span> earlier, long since, Span lost, long expiringSince) {
  /**
   * The timeline of an ordinary value, which was the current value of its key for one uninterrupted
   * period.
   */
  public static final Timeline UNINTERRUPTED = new Timeline(List.of(), 0, Span.NONE, 0);

  /**
   * The most earlier spans that are kept. A value that is restored more often loses its oldest
   * spans.
   */
  public static final int MAX_SPANS = 32;

  /** Copies the list. */
  public Timeline {
    earlier = List.copyOf(earlier);
  }

  /** The timeline of a value that was present in these spans, and is again from a time on. */
  public Timeline resumed(List<Span> earlierSpans, long resumedAtMillis) {
    return new Timeline(
        earlierSpans.subList(Math.max(0, earlierSpans.size() - MAX_SPANS), earlierSpans.size()),
        resumedAtMillis,
        lost,
        expiringSince);
  }

  /** The timeline of a value that was present only in these spans. */
  public Timeline presentOnlyIn(List<Span> spans) {
    return new Timeline(spans, Span.OPEN_END_MILLIS, lost, expiringSince);
  }

  /** Adds a span for which the value of the key is no longer kept. */
  public Timeline withLostSpan(Span span) {
    return new Timeline(earlier, since, lost.enclosingSpan(span), expiringSince);
  }

  /** Replaces {@link #expiringSince}. */
  public Timeline expiringFrom(long epochMillis) {
    return new Timeline(earlier, since, lost, epochMillis);
  }
}
