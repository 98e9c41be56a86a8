package io.kittenfs.raft;

import java.time.Duration;

/** The limits of a replicated log. Members may have different values, unless noted otherwise. */
final class RaftLimits {
  /** The maximum number of commands in an entry. */
  static final int MAX_COMMANDS_PER_ENTRY = 1024;

  /**
   * The maximum total size of the commands in an entry, in bytes. The 16 KiB that remain of an
   * entry are for the commands' lengths and the header.
   */
  static final int MAX_COMMAND_BYTES_PER_ENTRY = Consensus.MAX_ENTRY_BYTES - (16 << 10);

  /**
   * The number of entries that may be in flight at a time. Later commands wait, and share the next
   * entry.
   */
  static final int ENTRIES_IN_FLIGHT = 2;

  /** The longest time for which commands wait for others, to share an entry with them. */
  static final long MAX_BATCH_DELAY_NANOS = Duration.ofMillis(20).toNanos();

  /** The maximum number of waiting commands, and of waiting reads. */
  static final int MAX_WAITING_CALLERS = 1 << 16;

  /** The maximum total size of the commands that wait to be proposed, in bytes. */
  static final long MAX_WAITING_BYTES = 64 << 20;

  /** The time after which a caller learns that the outcome is unknown. */
  static final long ANSWER_TIMEOUT_NANOS = Duration.ofSeconds(5).toNanos();

  /** The time between two checks for callers that have waited too long. */
  static final long TIMEOUT_CHECK_INTERVAL_NANOS = Duration.ofMillis(250).toNanos();

  /**
   * How long a leader may answer reads after it proposed an entry that was committed. The same on
   * all members, also across an upgrade: a new leader waits until the lease of the old one is over.
   */
  static final long LEASE_NANOS = Duration.ofMillis(100).toNanos();

  /** How long a new leader waits: a third more than a lease, since clocks may differ in speed. */
  static final long LEADER_WAIT_NANOS = LEASE_NANOS * 4 / 3;

  /** The least time between two entries that only renew the lease for reads. */
  static final long RENEWAL_NANOS = Duration.ofMillis(50).toNanos();

  /**
   * The pause before the leadership listener is called again, if it failed when this node began to
   * lead.
   */
  static final long RETRY_NANOS = Duration.ofSeconds(1).toNanos();

  private RaftLimits() {}
}
