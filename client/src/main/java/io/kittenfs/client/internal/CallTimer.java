package io.kittenfs.client.internal;

import java.time.Duration;

/**
 * Measures how long one call has waited without progress, over all its attempts. Used by one
 * thread.
 */
final class CallTimer {
  private static final Duration DEFAULT_NODE_TIMEOUT = Duration.ofMinutes(1);

  /** The shortest timeout. It is not zero, because OkHttp treats zero as no timeout. */
  private static final Duration MIN_NODE_TIMEOUT = Duration.ofMillis(1);

  /**
   * The time after its start during which a call may be retried. It is less than half of the ten
   * minutes for which nodes remember an idempotency key, because a retry may take as long as the
   * first attempt.
   */
  private static final Duration MAX_AGE_FOR_RETRY = Duration.ofMinutes(4);

  private final TimeLimit limit;
  private final int nodeCount;
  private final long startedAtNanos;
  private long lastProgressNanos;
  private Duration waited = Duration.ZERO;
  private int silentNodes;
  private boolean wasSentWhole;

  CallTimer(TimeLimit limit, int nodeCount) {
    this.limit = limit;
    this.nodeCount = nodeCount;
    this.startedAtNanos = nowNanos();
    this.lastProgressNanos = startedAtNanos;
  }

  long nowNanos() {
    return limit.nanoTime().getAsLong();
  }

  /**
   * Returns how long to wait for the next node. Each node gets an equal share of the timeout, so
   * that one silent node cannot use all of it.
   */
  Duration timeoutForNextNode() {
    return limit
        .timeout()
        .map(all -> Math.min(all.toMillis() / nodeCount, all.minus(waited).toMillis()))
        .map(millis -> Duration.ofMillis(Math.max(millis, MIN_NODE_TIMEOUT.toMillis())))
        .orElse(DEFAULT_NODE_TIMEOUT);
  }

  /** Records that more bytes of the request body were sent. */
  void progressed() {
    lastProgressNanos = nowNanos();
  }

  /** Called at the end of the body. From then on a node can apply the request. */
  void markBodySent() {
    wasSentWhole = true;
  }

  /**
   * Counts the time since the last progress.
   *
   * @param intendedWait the part of it for which the request was meant to wait
   */
  void countWait(Duration intendedWait) {
    long now = nowNanos();
    waited = waited.plusNanos(Math.max(0, now - lastProgressNanos - intendedWait.toNanos()));
    lastProgressNanos = now;
  }

  void countSilentNode() {
    silentNodes++;
  }

  /** Whether there is time for another attempt after this pause. */
  boolean hasTimeAfter(Duration pause) {
    return silentNodes < nodeCount
        && limit.timeout().map(all -> waited.plus(pause).compareTo(all) < 0).orElse(true);
  }

  /**
   * Whether a retry would reach the nodes while they still remember the idempotency key of the
   * first attempt. Always true if the body was never sent completely.
   */
  boolean isRepetitionSafe() {
    return !wasSentWhole || nowNanos() - startedAtNanos < MAX_AGE_FOR_RETRY.toNanos();
  }
}
