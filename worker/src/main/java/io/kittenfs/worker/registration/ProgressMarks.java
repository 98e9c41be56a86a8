package io.kittenfs.worker.registration;

import java.time.Duration;
import java.time.Instant;
import java.util.function.LongSupplier;

/**
 * Raises the worker's incarnation at most once a minute while its replicated groups change. All
 * masters save that number, and refuse a directory with a lower one. So a snapshot of a running
 * worker is recognised before its copies vote, like a backup from before a restart. Used by one
 * thread.
 */
public final class ProgressMarks {
  /** Each mark is a change of the registry, which all nodes save. */
  private static final Duration MIN_PAUSE = Duration.ofMinutes(1);

  private final WorkerIdentity identity;
  private final LongSupplier nanoTime;
  private Instant markedChange = Instant.EPOCH;
  private long markedAtNanos;

  public ProgressMarks(WorkerIdentity identity, LongSupplier nanoTime) {
    this.identity = identity;
    this.nanoTime = nanoTime;
    this.markedAtNanos = nanoTime.getAsLong();
  }

  /**
   * Makes a mark if one is due. Call this only after a master has accepted the worker's start.
   *
   * @param lastChange of all of the worker's copies of replicated groups
   */
  public void markIfDue(Instant lastChange) {
    long now = nanoTime.getAsLong();
    if (!lastChange.equals(markedChange) && now - markedAtNanos >= MIN_PAUSE.toNanos()) {
      markedChange = lastChange;
      markedAtNanos = now;
      identity.raiseIncarnation();
    }
  }
}
