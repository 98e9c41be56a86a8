package io.kittenfs.raft;

import io.kittenfs.leveldb.Database;
import io.kittenfs.leveldb.MemoryEngine;
import io.kittenfs.log.CommandCodec;
import io.kittenfs.log.CounterMachine;
import io.kittenfs.log.LogPosition;
import io.kittenfs.model.cluster.PeerId;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.OptionalInt;
import java.util.Random;

/** A log whose consensus, clock and threads are controlled by a test. */
final class ScriptedLog implements Consensus {
  static final int GROUP = 65_536;

  final Database database;
  final RaftLog log;

  /** Proposals that are neither committed nor rejected yet. */
  final Deque<Proposal> proposals = new ArrayDeque<>();

  /** The commits that the log reported. */
  final List<Committed> commits = new ArrayList<>();

  private final List<Due> timers = new ArrayList<>();
  private final Deque<Runnable> tasks = new ArrayDeque<>();
  private long nanos;
  private Events events;
  private LogPosition last = LogPosition.NONE;
  private long term;

  /** A proposed entry. */
  record Proposal(byte[] entry, Runnable rejected) {
    int commands() {
      return Entry.decode(entry).commands().size();
    }
  }

  /** The number of commands in a batch, and how long it took. */
  record Committed(int commands, long nanos) {}

  private record Due(long nanos, Runnable action) {}

  ScriptedLog(Path directory) throws IOException {
    this(directory, new CounterCodec());
  }

  ScriptedLog(Path directory, CommandCodec codec) throws IOException {
    this(directory, codec, new NoCopies());
  }

  ScriptedLog(Path directory, CommandCodec codec, SnapshotSource copies) throws IOException {
    database = Database.open(directory, new MemoryEngine(new MemoryEngine.Sizes(4096, 512, 128)));
    log =
        RaftLog.open(
            GROUP,
            database,
            new CounterMachine(),
            codec,
            this,
            copies,
            new DivergenceMark(Path.of("none")),
            new LogRuntime(
                new FakeScheduler(
                    () -> nanos,
                    (after, action) -> timers.add(new Due(nanos + after, action)),
                    tasks::add),
                new Random(1),
                (commands, took) -> commits.add(new Committed(commands, took))));
  }

  @Override
  public void start(Events listener) {
    events = listener;
  }

  @Override
  public void propose(byte[] entry, Runnable rejected) {
    proposals.add(new Proposal(entry, rejected));
  }

  @Override
  public State state() {
    return new State(
        Math.max(term, last.term()), OptionalInt.of(1), last.index(), null, null, false);
  }

  @Override
  public long logBytes() {
    return 0;
  }

  @Override
  public void raiseTerm(long term) {}

  @Override
  public void changeMembers(List<PeerId> present, List<PeerId> members) {}

  @Override
  public void transferLeadership(int worker) {}

  @Override
  public void close() {}

  Events events() {
    return events;
  }

  /** Makes this member the leader in this term, and lets its wait pass. */
  void lead(long term) {
    elect(term);
    pass(Duration.ofMillis(134));
  }

  /** Lets this member vote for another one in this term, without reporting that to the log. */
  void vote(long inTerm) {
    term = inTerm;
  }

  /** Makes this member the leader in this term. */
  void elect(long term) {
    commitNothing(term);
    events.leading(term);
  }

  /** Commits the first entry of a leader. */
  void commitNothing(long term) {
    last = new LogPosition(term, last.index() + 1);
    events.committed(last);
  }

  /** Commits the first proposal in this term. */
  void commit(long term) {
    last = new LogPosition(term, last.index() + 1);
    events.committed(last, proposals.remove().entry());
  }

  /** Moves the clock forward, and runs what is due. */
  void pass(Duration time) {
    long end = nanos + time.toNanos();
    while (true) {
      Due next =
          timers.stream()
              .filter(timer -> timer.nanos() <= end)
              .min((one, other) -> Long.compare(one.nanos(), other.nanos()))
              .orElse(null);
      if (next == null) {
        nanos = end;
        return;
      }
      timers.remove(next);
      nanos = Math.max(nanos, next.nanos());
      next.action().run();
    }
  }

  boolean hasTimers() {
    return !timers.isEmpty();
  }

  /** Runs the tasks for a change of leadership. */
  void runTasks() {
    while (!tasks.isEmpty()) {
      tasks.remove().run();
    }
  }
}
