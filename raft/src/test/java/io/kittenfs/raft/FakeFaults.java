package io.kittenfs.raft;

import io.kittenfs.leveldb.Database;
import io.kittenfs.log.CommandCodec;
import io.kittenfs.log.StateMachine;
import io.kittenfs.store.value.BlobId;
import java.io.IOException;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * The places where a test can plant a fault in a {@link FakeCluster}; without overrides there is
 * none.
 */
class FakeFaults {
  EntryApplier applier(Database database, StateMachine machine, CommandCodec codec) {
    return new EntryApplier(database, machine, codec);
  }

  /**
   * @param clock begins at 1
   */
  LogLease lease(LongSupplier clock) {
    return new LogLease(RaftLimits.LEASE_NANOS, RaftLimits.LEADER_WAIT_NANOS);
  }

  StateMachine machine(StateMachine machine) {
    return machine;
  }

  Consensus consensus(FakeConsensus consensus) {
    return consensus;
  }

  /** Called when the database of a member is open, and its log is not yet. */
  void opened(Database database) throws IOException {}

  /**
   * Whether a completed read, which began while this node led in this term, may return its result.
   */
  boolean answers(RaftLog log, long term) {
    return log.hasNothingLaterThan(term);
  }

  /** Whether members are added and removed one at a time, instead of replaced in one step. */
  boolean isOneAtATime() {
    return true;
  }

  /** Whether a member is removed only when the others have everything. */
  boolean waitsForCopies() {
    return true;
  }

  /**
   * Whether the copies of a group without slots are deleted only when its log refuses all slots.
   */
  boolean endsByCommand() {
    return true;
  }

  /** Whether a row is included in a copy of another member's database. */
  boolean isCopied(byte[] key) {
    return true;
  }

  /** Called before a command is submitted that forgets these blobs. */
  void sweeping(FakeMember leader, List<BlobId> ids) {}

  /** Called before the files of forgotten blobs are removed. */
  void removing(RaftLog log) {
    log.makeDurable();
  }
}
