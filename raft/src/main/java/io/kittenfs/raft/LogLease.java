package io.kittenfs.raft;

/**
 * The time until which a leader may answer reads without asking the other members. An entry that is
 * committed was accepted by a majority after it was proposed. A later leader has a vote from that
 * majority, given after it accepted the entry, and serves no requests before it has waited for
 * longer than a lease. So nothing newer is acknowledged elsewhere until one lease after the
 * proposal. This requires clocks that never stop, and none of which runs a third faster than
 * another.
 *
 * <p>Times are nanoseconds of one clock that begins above zero. Changed by one thread at a time;
 * read by many.
 */
class LogLease {
  private final long lengthNanos;
  private final long leaderWaitNanos;
  private volatile long endNanos;
  private volatile long nextRenewalNanos;

  /**
   * @param lengthNanos the length of the lease
   * @param leaderWaitNanos how long a new leader waits
   */
  LogLease(long lengthNanos, long leaderWaitNanos) {
    this.lengthNanos = lengthNanos;
    this.leaderWaitNanos = leaderWaitNanos;
  }

  /** How long a new leader waits before it serves requests. */
  final long leaderWaitNanos() {
    return leaderWaitNanos;
  }

  /**
   * Extends the lease after an entry of this leadership is committed.
   *
   * @param proposedNanos a moment before the proposal of that entry
   */
  void extendFrom(long proposedNanos) {
    endNanos = Math.max(endNanos, proposedNanos + lengthNanos);
  }

  /** Ends the lease, because this node lost its leadership, or was elected again. */
  final void drop() {
    endNanos = 0;
  }

  /** Whether a read may be answered now. */
  final boolean isValidAt(long nowNanos) {
    return nowNanos < endNanos;
  }

  /** How long reads may still be answered. */
  final long remainingNanos(long nowNanos) {
    return Math.max(0, endNanos - nowNanos);
  }

  /** Whether the lease ends soon, and its last renewal was some time ago. */
  final boolean needsRenewal(long nowNanos) {
    return nowNanos >= nextRenewalNanos && endNanos - nowNanos < lengthNanos / 2;
  }

  /** Records that an entry is proposed to renew the lease. */
  final void markRenewalProposed(long nowNanos) {
    nextRenewalNanos = nowNanos + RaftLimits.RENEWAL_NANOS;
  }
}
