package io.kittenfs.client.internal;

import java.time.Duration;

/** Counts the time for which one call has waited in vain. Used by one thread. */
final class CallTimer {
  private static final Duration DEFAULT_SILENCE = Duration.ofMinutes(1);

  /** OkHttp takes a limit of zero for none. */
  private static final Duration MIN_SILENCE = Duration.ofMillis(1);

  /**
   * Nodes remember an idempotency key for ten minutes, and a repetition may take as long as the
   * first attempt.
   */
  private static final Duration MAX_AGE_OF_REPEATED = Duration.ofMinutes(4);

  private final TimeLimit limit;
  private final int nodes;
  private final long began;
  private long progressedAt;
  private Duration waited = Duration.ZERO;
  private int silentNodes;
  private boolean wasSentWhole;

  CallTimer(TimeLimit limit, int nodes) {
    this.limit = limit;
    this.nodes = nodes;
    this.began = now();
    this.progressedAt = began;
  }

  long now() {
    return limit.nanoTime().getAsLong();
  }

  /** How long the next node may be silent. Each gets its share, so that one cannot use up all. */
  Duration silence() {
    return limit
        .timeout()
        .map(all -> Math.min(all.toMillis() / nodes, all.minus(waited).toMillis()))
        .map(millis -> Duration.ofMillis(Math.max(millis, MIN_SILENCE.toMillis())))
        .orElse(DEFAULT_SILENCE);
  }

  /** Called when bytes of the body have left. */
  void progressed() {
    progressedAt = now();
  }

  /** Called at the end of the body. From then on a node can apply the request. */
  void sentWhole() {
    wasSentWhole = true;
  }

  /**
   * Counts the time since the last progress.
   *
   * @param allowed the part of it for which the request was meant to wait
   */
  void countWait(Duration allowed) {
    long now = now();
    waited = waited.plusNanos(Math.max(0, now - progressedAt - allowed.toNanos()));
    progressedAt = now;
  }

  void countSilentNode() {
    silentNodes++;
  }

  /** Whether there is time for another attempt after this pause. */
  boolean hasTimeAfter(Duration pause) {
    return silentNodes < nodes
        && limit.timeout().map(all -> waited.plus(pause).compareTo(all) < 0).orElse(true);
  }

  /** Whether a repetition would reach the nodes before they forget the first attempt. */
  boolean isRepetitionSafe() {
    return !wasSentWhole || now() - began < MAX_AGE_OF_REPEATED.toNanos();
  }
}
