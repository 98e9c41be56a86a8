package io.kittenfs.raft;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.error.NotLeaderException;
import io.kittenfs.leveldb.Database;
import io.kittenfs.log.Command;
import io.kittenfs.log.CommandCodec;
import io.kittenfs.log.CommandLog;
import io.kittenfs.log.Leadership;
import io.kittenfs.log.LogStatus;
import io.kittenfs.log.LogStatus.Role;
import io.kittenfs.log.StateMachine;
import io.kittenfs.tasks.Scheduler;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The log of a replicated group, on one of its members. A command gets its result when a majority
 * has it durably and this member has applied it. Callers' continuations run on the thread that
 * applies, so they must not block.
 *
 * <p>Unlike a local log, it cannot undo an entry that it failed to apply, because other copies may
 * have applied it.
 */
public final class RaftLog implements CommandLog {
  private static final Logger LOGGER = LoggerFactory.getLogger(RaftLog.class);

  private final int group;
  private final CommandCodec codec;
  private final Consensus consensus;
  private final EntryApplier applier;
  private final LogLease lease;
  private final Scheduler scheduler;
  private final LongSupplier clock;
  private final LeadershipCalls leadership;
  private final Proposer proposer;
  private final CatchUp catchUp;
  private final CommittedEntries entries;

  RaftLog(
      int group,
      CommandCodec codec,
      Consensus consensus,
      EntryApplier applier,
      LogLease lease,
      SnapshotSource copies,
      DivergenceMark divergence,
      LogRuntime runtime) {
    this.group = group;
    this.codec = codec;
    this.consensus = consensus;
    this.applier = applier;
    this.lease = lease;
    this.scheduler = runtime.scheduler();
    long origin = scheduler.nanoTime() - 1;
    this.clock = () -> scheduler.nanoTime() - origin;
    this.leadership = new LeadershipCalls(group, scheduler);
    this.proposer =
        new Proposer(consensus, lease, clock, leadership, this::notLeaderError, runtime);
    this.catchUp = new CatchUp(group, copies, scheduler);
    this.entries = new CommittedEntries(group, applier, proposer, catchUp, divergence);
  }

  /**
   * Opens the log of a group, and starts this node as a member of that group.
   *
   * @param group its id
   * @param database the database of this member, which stays open as long as the log; nothing else
   *     may change it
   * @param codec encodes the commands of this state machine
   * @param consensus not started yet; closed together with the log
   * @param snapshotSource replaces the database when this member lacks entries that the leader no
   *     longer has
   * @param divergence is set when a leader lacks entries that are committed here
   * @throws KittenException INTERNAL when this member's data of the log cannot be used
   */
  public static RaftLog open(
      int group,
      Database database,
      StateMachine machine,
      CommandCodec codec,
      Consensus consensus,
      SnapshotSource snapshotSource,
      DivergenceMark divergence,
      LogRuntime runtime) {
    RaftLog log =
        new RaftLog(
            group,
            codec,
            consensus,
            new EntryApplier(database, machine, codec),
            new LogLease(RaftLimits.LEASE_NANOS, RaftLimits.LEADER_WAIT_NANOS),
            snapshotSource,
            divergence,
            runtime);
    try {
      log.start();
    } catch (IOException e) {
      throw new KittenException(
          ErrorCode.INTERNAL, "The log of this disk set cannot be used. See the server's log.", e);
    }
    return log;
  }

  void start() throws IOException {
    consensus.start(entries);
  }

  private NotLeaderException notLeaderError() {
    Consensus.State state = consensus.state();
    return new NotLeaderException(group, state.term(), state.leader());
  }

  @Override
  public <R> CompletableFuture<R> submit(Command<R> command) {
    int weight = command.weight();
    byte[] bytes = codec.encode(command);
    PendingCommand<R> pending =
        new PendingCommand<>(answerDeadlineNanos(), bytes, Math.max(weight, bytes.length));
    if (pending.bytes.remaining() > RaftLimits.MAX_COMMAND_BYTES_PER_ENTRY) {
      pending.fail(RaftFailures.tooLarge());
    } else {
      proposer.submit(pending);
    }
    return pending.future;
  }

  @Override
  public <R> R submitAndWait(Command<R> command) {
    return CommandLog.await(scheduler, submit(command));
  }

  @Override
  public <T> T submitTogether(Supplier<T> submitCommands) {
    return proposer.submitTogether(submitCommands);
  }

  private long answerDeadlineNanos() {
    return clock.getAsLong() + RaftLimits.ANSWER_TIMEOUT_NANOS;
  }

  @Override
  public void awaitReadable() {
    if (!isCoveredByLease()) {
      CommandLog.await(scheduler, confirmLeadership());
    }
  }

  @Override
  public CompletableFuture<Void> readable() {
    return isCoveredByLease() ? CompletableFuture.completedFuture(null) : confirmLeadership();
  }

  /**
   * Reads again if this node lost its leadership meanwhile. A reader that is suspended between the
   * permission and its read could see a value that the next leader commits before that leader
   * itself shows it, and a later read at that leader would go back in time.
   */
  @Override
  public <T> T read(Supplier<T> readOperation) {
    while (true) {
      long term = leadershipTerm();
      awaitReadable();
      T result = readOperation.get();
      if (hasNothingLaterThan(term)) {
        return result;
      }
    }
  }

  @Override
  public <T> Optional<T> tryRead(Supplier<T> readOperation) {
    long term = leadershipTerm();
    if (!isCoveredByLease()) {
      return Optional.empty();
    }
    T result = readOperation.get();
    return hasNothingLaterThan(term) ? Optional.of(result) : Optional.empty();
  }

  /** The term on whose leadership a read relies; to be called before the read is allowed. */
  long leadershipTerm() {
    return proposer.term();
  }

  /** Whether the database has only entries of leaders up to this term. */
  boolean hasNothingLaterThan(long term) {
    return entries.latestTerm() <= term;
  }

  private boolean isCoveredByLease() {
    long now = clock.getAsLong();
    if (!lease.isValidAt(now)) {
      return false;
    }
    if (lease.needsRenewal(now)) {
      proposer.renewLease();
    }
    return true;
  }

  private CompletableFuture<Void> confirmLeadership() {
    WaitingCaller<Void> reader = new WaitingCaller<>(answerDeadlineNanos());
    proposer.read(reader);
    return reader.future;
  }

  @Override
  public void requireLeader() {
    if (proposer.role() == Role.FOLLOWER) {
      throw notLeaderError();
    }
  }

  /**
   * Returns the role that Raft last reported, without querying Raft, so the result may be slightly
   * outdated.
   */
  @Override
  public Role role() {
    return proposer.role();
  }

  /**
   * Returns the status of this member. A leader that was replaced is notified late, so this node is
   * reported as a follower as soon as it knows a later term than the one in which it led.
   */
  @Override
  public LogStatus status() {
    Role role = proposer.role();
    long ledTerm = proposer.term();
    Consensus.State state = consensus.state();
    boolean leads = role.leads();
    if (state.failure() != null) {
      role = Role.STOPPED;
    } else if (leads && state.term() > ledTerm) {
      role = Role.FOLLOWER;
    }
    return new LogStatus(
        role,
        Math.max(state.term(), leads ? ledTerm : 0),
        state.leader(),
        entries.lastApplied().index(),
        state.committed(),
        lease.remainingNanos(clock.getAsLong()) / 1_000_000);
  }

  @Override
  public OptionalLong pendingWrite() {
    return consensus.firstUnsyncedIndex();
  }

  @Override
  public long commandIndex() {
    return applier.index();
  }

  /** Syncs only this copy: acknowledged writes are on the disks of a majority anyway. */
  @Override
  public void makeDurable() {
    if (proposer.isClosed()) {
      throw RaftFailures.closed();
    }
    entries.makeDurable();
  }

  /** The listener runs on its own thread, after this method has returned. */
  @Override
  public void onLeadership(Leadership listener) {
    leadership.listen(listener);
  }

  /**
   * Refuses new commands, waits until every submitted command has a result (about five seconds at
   * most), and then stops this member.
   */
  @Override
  public void close() {
    scheduler.join(proposer.drain());
    catchUp.close();
    try {
      consensus.close();
    } catch (IOException e) {
      LOGGER.warn("The log of disk set {} did not end cleanly", group, e);
    }
    proposer.stop();
  }
}
