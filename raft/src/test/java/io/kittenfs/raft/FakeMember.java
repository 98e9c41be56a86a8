package io.kittenfs.raft;

import io.kittenfs.error.Refusal;
import io.kittenfs.leveldb.Changes;
import io.kittenfs.leveldb.Cursor;
import io.kittenfs.leveldb.Database;
import io.kittenfs.leveldb.Engine;
import io.kittenfs.leveldb.EngineDatabase;
import io.kittenfs.leveldb.ForwardingDatabase;
import io.kittenfs.leveldb.MemoryEngine;
import io.kittenfs.log.Command;
import io.kittenfs.log.CommitObserver;
import io.kittenfs.log.LogPosition;
import io.kittenfs.log.StateMachine;
import io.kittenfs.log.Transaction;
import io.kittenfs.store.command.ChangeListener;
import io.kittenfs.store.command.StoreStateMachine;
import io.kittenfs.store.legacy.LegacyTransaction;
import io.kittenfs.store.record.RowKeys;
import io.kittenfs.store.value.BlobId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** A member of a {@link FakeCluster}: a disk, a clock, and successive processes. */
final class FakeMember {
  private static final byte[] POSITION_KEY = "mapplied".getBytes(StandardCharsets.US_ASCII);

  final int index;
  final FakeDisk disk = new FakeDisk();

  /** The files of large values. */
  final Set<BlobId> files = new LinkedHashSet<>();

  /** Files that must still arrive from others. */
  final Set<BlobId> awaited = new LinkedHashSet<>();

  private final FakeCluster cluster;
  private final MemoryEngine memory = new MemoryEngine(new MemoryEngine.Sizes(4096, 512, 128));
  private final double clockRate;
  private final Deque<Runnable> tasks = new ArrayDeque<>();
  private final PriorityQueue<Due> timers = new PriorityQueue<>();
  private Path directory;
  private Database database;
  private FakeConsensus consensus;
  private RaftLog log;
  private LogPosition durable = LogPosition.NONE;
  private boolean hasCopy;
  private boolean up;
  private boolean powerFails;
  private int pausedUntil;
  private long timersSet;

  /** The number of reads of the database until one fails. */
  private long readsLeft = Long.MAX_VALUE;

  /**
   * A loss of power during a write. It has no stack trace, because it happens so often that traces
   * would take most of the time.
   */
  static final class PowerCut extends Error {
    private static final long serialVersionUID = 1L;

    PowerCut() {
      super("the power is cut", null, false, false);
    }
  }

  private record Due(long nanos, long number, Runnable action) implements Comparable<Due> {
    @Override
    public int compareTo(Due other) {
      return nanos == other.nanos
          ? Long.compare(number, other.number)
          : Long.compare(nanos, other.nanos);
    }
  }

  FakeMember(int index, FakeCluster cluster, Path directory) {
    this.index = index;
    this.hasCopy = FakeCluster.FOUNDERS.contains(index);
    this.cluster = cluster;
    this.directory = directory;
    this.clockRate = 0.9 + cluster.random().nextDouble() / 5;
  }

  private final class FailingEngine implements Engine {
    @Override
    public String name() {
      return memory.name();
    }

    @Override
    public EngineDatabase open(Path path) throws IOException {
      return new ForwardingDatabase(memory.open(path)) {
        @Override
        public byte[] get(byte[] key) {
          readsLeft--;
          if (readsLeft == 0) {
            throw new IllegalStateException("the disk cannot be read");
          }
          return super.get(key);
        }
      };
    }
  }

  /** Reports the outcome of each command to the history. */
  private final class Machine implements StateMachine {
    private final StateMachine store =
        cluster
            .faults()
            .machine(
                new StoreStateMachine(
                    LegacyTransaction::begin,
                    blob -> {},
                    ids -> later(() -> remove(ids)),
                    (command, answer) -> {},
                    ChangeListener.NONE));

    @Override
    public <R> R apply(Command<R> command, Transaction txn) {
      TaggedCommand<R> tagged = (TaggedCommand<R>) command;
      try {
        R answer = store.apply(tagged.command(), txn);
        tell(tagged, FakeHistory.outcomeOf(answer, null));
        return answer;
      } catch (Refusal e) {
        tell(tagged, FakeHistory.outcomeOf(null, e));
        throw e;
      }
    }

    private void tell(TaggedCommand<?> command, String outcome) {
      cluster.history().applied(command.number(), consensus.applied(), outcome);
    }

    @Override
    public void committed(Command<?> command, Object answer) {
      store.committed(((TaggedCommand<?>) command).command(), answer);
    }
  }

  long nanos() {
    return (long) (cluster.nanos() * clockRate);
  }

  /** Starts a process. */
  void start() {
    try {
      database = Database.open(directory, new FailingEngine(), RowKeys.residentFamilies());
      StateMachine machine = new Machine();
      cluster.faults().opened(database);
      consensus = new FakeConsensus(index, disk, cluster.network(), cluster.random(), true);
      long origin = nanos() - 1;
      log =
          new RaftLog(
              FakeCluster.GROUP,
              new TaggedCommand.Codec(),
              cluster.faults().consensus(consensus),
              cluster.faults().applier(database, machine, new TaggedCommand.Codec()),
              cluster.faults().lease(() -> nanos() - origin),
              new NoCopies(),
              new DivergenceMark(directory),
              new LogRuntime(
                  new FakeScheduler(
                      this::nanos,
                      (nanos, action) -> timers.add(new Due(nanos() + nanos, timersSet++, action)),
                      tasks::add),
                  cluster.random(),
                  CommitObserver.NONE));
      log.start();
    } catch (IOException e) {
      throw new IllegalStateException(e);
    }
    cluster
        .history()
        .require(
            position().index() >= durable.index(), "member %s lost what it made durable", index);
    up = true;
    log.onLeadership(new FakeRecovery(cluster.clients(), this));
  }

  /** The last entry whose effect is in the database; entries that were delivered may be later. */
  int reached() {
    return Math.max(consensus.applied(), (int) position().index());
  }

  private LogPosition position() {
    byte[] row = database.get(POSITION_KEY);
    return row == null
        ? LogPosition.NONE
        : new LogPosition(ByteBuffer.wrap(row).getLong(), ByteBuffer.wrap(row).getLong(8));
  }

  /** Ends the process at once; its writes stay in the system. */
  void kill() {
    if (up) {
      up = false;
      readsLeft = Long.MAX_VALUE;
      tasks.clear();
      timers.clear();
      try {
        database.close();
      } catch (IOException e) {
        throw new IllegalStateException(e);
      }
    }
  }

  /** Cuts the power, now or during the next writes. */
  void cutPower() {
    Random random = cluster.random();
    if (up && random.nextBoolean()) {
      powerFails = true;
      memory.cutPowerAfter(
          1L + random.nextInt(3),
          () -> {
            if (up) {
              up = false;
              throw new PowerCut();
            }
          });
    } else {
      up = false;
      loseUnsynced();
    }
  }

  private void loseUnsynced() {
    memory.loseUnsynced(
        cluster.random(),
        cluster.random().nextBoolean() ? MemoryEngine.Loss.WHOLE_WRITES : MemoryEngine.Loss.PAGES);
    disk.losePower();
    powerFails = false;
    readsLeft = Long.MAX_VALUE;
    tasks.clear();
    timers.clear();
  }

  void failSoon() {
    readsLeft = 1L + cluster.random().nextInt(6);
  }

  /** Whether it has a copy, or had one that has stopped. */
  boolean hasCopy() {
    return hasCopy;
  }

  /** Begins an empty copy that does not vote yet. */
  void join(Set<Integer> others) {
    if (!hasCopy && !others.contains(index)) {
      directory = directory.resolveSibling("m" + index + "-joined-" + cluster.step());
      disk.beginAnew(FakeVoters.of(others));
      awaited.addAll(cluster.clients().files());
      hasCopy = true;
      start();
    }
  }

  /** Deletes its copy, unless its own log has a later entry in which it votes. */
  void leave(FakeMaster.Agreed agreed) {
    boolean isNeeded = disk.votersIndex() > agreed.index() && disk.voters().names(index);
    if (isRunning() && !powerFails && !isNeeded) {
      kill();
      hasCopy = false;
      durable = LogPosition.NONE;
      files.clear();
      awaited.clear();
    }
  }

  /** Deletes its copy because the group is over: none of its files is needed. */
  void end() {
    kill();
    hasCopy = false;
    files.forEach(cluster::noteRemoved);
  }

  /** Fetches a missing file from another member. */
  void fetch() {
    awaited.stream().filter(cluster::hasFile).findFirst().ifPresent(this::take);
  }

  /** Stores this file. */
  void take(BlobId id) {
    awaited.remove(id);
    files.add(id);
  }

  /** The number of files that its rows name and that it must still fetch. */
  int missing() {
    int[] missing = new int[1];
    forEachBlob(id -> missing[0] += files.contains(id) ? 0 : 1);
    return missing[0];
  }

  private void forEachBlob(Consumer<BlobId> each) {
    forEachRow((key, value) -> {
      if (key[0] == RowKeys.liveBlobs()[0] || key[0] == RowKeys.deadBlobs()[0]) {
        each.accept(BlobId.of(RowKeys.withoutFamily(key)));
      }
    });
  }

  /** Does what is necessary after the end of one process and before the start of the next. */
  void restart() {
    if (!hasCopy) {
      return;
    }
    if (up && consensus.failure() != null) {
      kill();
    }
    if (!up) {
      if (powerFails) {
        loseUnsynced();
      }
      start();
    }
  }

  /** Cancels pending faults, and restarts what has failed. */
  void heal() {
    readsLeft = Long.MAX_VALUE;
    if (powerFails) {
      up = false;
    }
    restart();
  }

  boolean isUp() {
    return up;
  }

  boolean isRunning() {
    return up && hasCopy && cluster.step() >= pausedUntil && consensus.failure() == null;
  }

  void pause(int steps) {
    pausedUntil = cluster.step() + steps;
  }

  FakeConsensus consensus() {
    return consensus;
  }

  RaftLog log() {
    return log;
  }

  Database database() {
    return database;
  }

  /** Runs a task that is due. */
  void runTask() {
    Due due = timers.peek();
    if (due != null && due.nanos() <= nanos()) {
      timers.remove().action().run();
    } else if (!tasks.isEmpty()) {
      tasks.remove().run();
    }
  }

  void later(Runnable task) {
    tasks.add(task);
  }

  /** Applies the next committed entry. */
  void apply() {
    if (consensus.canApply()) {
      consensus.apply();
      if (isRunning()) {
        check();
      }
    }
  }

  /** Lets the log remove entries that are in the database. */
  void makeDurable() {
    LogPosition done = consensus.makeDurable();
    if (done != null && up) {
      durable = done;
    }
  }

  /** Becomes a copy of another member, by its rows. */
  void install(FakeMember source) throws IOException {
    int position = (int) source.position().index();
    if (consensus.isLeader()
        || position <= consensus.applied()
        || position <= position().index()
        || source.disk.term < disk.term) {
      return;
    }
    Path next = directory.resolveSibling("m" + index + "-" + cluster.step());
    Database copy = Database.open(next, new FailingEngine(), RowKeys.residentFamilies());
    Changes rows = new Changes();
    source.forEachRow((key, value) -> {
      if (cluster.faults().isCopied(key)) {
        rows.put(key, value);
      }
    });
    copy.write(rows, true);
    awaited.addAll(source.files);
    awaited.addAll(source.awaited);
    awaited.removeAll(files);
    consensus.install(position, source.disk);
    database.replace(copy, () -> directory = next);
  }

  private void forEachRow(BiConsumer<byte[], byte[]> each) {
    try (Cursor cursor = database.cursor()) {
      cursor.seek(new byte[0]);
      while (cursor.next()) {
        each.accept(cursor.key(), cursor.value());
      }
    }
  }

  /** Like a store, keeps a file if a row names it again. */
  private void remove(List<BlobId> ids) {
    cluster.faults().removing(log);
    for (BlobId id : ids) {
      if (database.get(RowKeys.liveBlob(id)) == null
          && database.get(RowKeys.deadBlob(id)) == null) {
        files.remove(id);
        awaited.remove(id);
        cluster.noteRemoved(id);
      }
    }
  }

  /** Compares the state of this member with that of others at the same place. */
  void check() {
    if (consensus.applied() < position().index()) {
      return;
    }
    int[] rows = new int[1];
    forEachRow((key, value) -> {
      if (!Arrays.equals(key, POSITION_KEY)) {
        rows[0] = 31 * (31 * rows[0] + Arrays.hashCode(key)) + Arrays.hashCode(value);
      }
    });
    cluster.history().state(consensus.applied(), rows[0], index);
    forEachBlob(id ->
        cluster
            .history()
            .require(
                files.contains(id) || (awaited.contains(id) && cluster.hasOrHadFile(id)),
                "member %s lacks a file that a row names",
                index));
  }

  @Override
  public String toString() {
    if (!hasCopy) {
      return index + " has no copy";
    }
    return index
        + (up ? ": " : " down: ")
        + log.status()
        + " last "
        + disk.size()
        + " voters "
        + disk.voters()
        + " tasks "
        + tasks.size()
        + " failure "
        + consensus.failure();
  }
}
