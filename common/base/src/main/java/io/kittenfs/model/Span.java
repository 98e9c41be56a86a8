package io.kittenfs.model;

import com.fasterxml.jackson.annotation.JsonIgnore;

/**
 * A stretch of time, in milliseconds since 1970. Immutable.
 *
 * @param to the end, exclusive; {@link #OPEN_END_MILLIS} if the span has not ended
 */
public record Span(long from, long to) {
  /** The end of a span that goes on: the last second of the year 9999. */
  public static final long OPEN_END_MILLIS = 253_402_300_799_000L;

  /** Contains no moment. */
  public static final Span NONE = new Span(0, 0);

  @JsonIgnore
  public boolean isEmpty() {
    return to <= from;
  }

  public boolean contains(long epochMillis) {
    return from <= epochMillis && epochMillis < to;
  }

  /** Whether each moment of another span is in this one. */
  public boolean encloses(Span other) {
    return other.isEmpty() || (from <= other.from && other.to <= to);
  }

  /** The shortest span that encloses both. */
  public Span enclosingSpan(Span other) {
    if (isEmpty() || other.isEmpty()) {
      return isEmpty() ? other : this;
    }
    return new Span(Math.min(from, other.from), Math.max(to, other.to));
  }

  /** The part before a time, which may be empty. */
  public Span before(long epochMillis) {
    return new Span(from, Math.min(to, epochMillis));
  }
}
