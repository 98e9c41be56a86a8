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
  private final long length;
  private final long leaderWait;
  private volatile long end;
  private volatile long nextRenewalNanos;

  /**
   * @param length the length of the lease
   * @param leaderWait how long a new leader waits
   */
  LogLease(long length, long leaderWait) {
    this.length = length;
    this.leaderWait = leaderWait;
  }

  /** How long a new leader waits before it serves requests. */
  final long leaderWait() {
    return leaderWait;
  }

  /**
   * Extends the lease after an entry of this leadership is committed.
   *
   * @param proposed a moment before the proposal of that entry
   */
  void committed(long proposed) {
    end = Math.max(end, proposed + length);
  }

  /** Ends the lease, because this node lost its leadership, or was elected again. */
  final void drop() {
    end = 0;
  }

  /** Whether a read may be answered now. */
  final boolean isValidAt(long now) {
    return now < end;
  }

  /** How long reads may still be answered. */
  final long remainingNanos(long now) {
    return Math.max(0, end - now);
  }

  /** Whether the lease ends soon, and its last renewal was some time ago. */
  final boolean needsRenewal(long now) {
    return now >= nextRenewalNanos && end - now < length / 2;
  }

  /** Records that an entry is proposed to renew the lease. */
  final void renewing(long now) {
    nextRenewalNanos = now + RaftLimits.RENEWAL_NANOS;
  }
}
