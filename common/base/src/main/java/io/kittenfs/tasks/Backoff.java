package io.kittenfs.tasks;

import com.google.common.collect.Comparators;
import java.time.Duration;

/**
 * Exponential backoff: each pause between attempts is twice as long as the one before, up to a
 * limit. Immutable; the caller remembers its last pause, and adds any jitter.
 */
public record Backoff(Duration first, Duration longest) {
  /** The pause that follows this one. After zero comes the first. */
  public Duration pauseAfter(Duration pause) {
    return Comparators.min(Comparators.max(first, pause.multipliedBy(2)), longest);
  }
}
