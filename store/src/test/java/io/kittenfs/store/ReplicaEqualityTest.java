package io.kittenfs.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.error.Refusal;
import io.kittenfs.files.SpaceGuard;
import io.kittenfs.fixture.Effort;
import io.kittenfs.leveldb.Cursor;
import io.kittenfs.leveldb.Database;
import io.kittenfs.leveldb.Engine;
import io.kittenfs.leveldb.EngineChoice;
import io.kittenfs.leveldb.MemoryEngine;
import io.kittenfs.leveldb.TestEngine;
import io.kittenfs.log.BatchApplier;
import io.kittenfs.log.LogPosition;
import io.kittenfs.store.blob.BlobContent;
import io.kittenfs.store.blob.BlobFiles;
import io.kittenfs.store.command.ChangeListener;
import io.kittenfs.store.command.StoreCommand;
import io.kittenfs.store.command.StoreStateMachine;
import io.kittenfs.store.database.ExportPins;
import io.kittenfs.store.database.PinnedCursor;
import io.kittenfs.store.database.StoreDatabases;
import io.kittenfs.store.legacy.LegacyTransaction;
import io.kittenfs.store.transfer.SnapshotInstall;
import io.kittenfs.store.transfer.StoreSnapshot;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The same commands produce the same database, byte for byte, and the same results. This holds for
 * any size of batches and for every engine, even if a copy is restarted, loses its power, receives
 * entries again or takes over a snapshot of another copy.
 */
class ReplicaEqualityTest {
  private static final int COMMANDS = 1_500;

  /** At least this many kinds of commands were not refused. */
  private static final int KINDS = 25;

  private static final int SNAPSHOTS = 10;
  private static final int MAX_DELIVERIES = 5_000;

  @TempDir Path directory;

  /** A copy that receives commands in batches. */
  private final class Replica implements AutoCloseable {
    private final BlobFiles files;
    private final StoreDatabases databases;
    private final List<String> answers = new ArrayList<>();
    private Database database;
    private BatchApplier applier;

    Replica(String name, EngineChoice choice) throws IOException {
      this(name, TestEngine.choose(choice, directory.resolve("native")));
    }

    Replica(String name, Engine engine) throws IOException {
      Path place = directory.resolve(name);
      this.files = new BlobFiles(place.resolve("blobs"));
      this.databases = new StoreDatabases(place, engine);
      Files.createDirectory(place);
      files.open();
      open();
    }

    private void open() throws IOException {
      database = databases.openLive();
      applier =
          new BatchApplier(
              database,
              new StoreStateMachine(
                  LegacyTransaction::begin,
                  blob -> {},
                  ids -> {},
                  (command, answer) -> {},
                  ChangeListener.NONE));
    }

    void reopen() throws IOException {
      database.close();
      open();
    }

    void losePower(Runnable loss) throws IOException {
      loss.run();
      open();
    }

    /**
     * The rows without the position, since a copy that leads alone has none in a replicated log.
     */
    List<String> rowsButPosition() {
      String position = HexFormat.of().formatHex("mapplied".getBytes(StandardCharsets.US_ASCII));
      return rows().stream().filter(row -> !row.startsWith(position + "=")).toList();
    }

    List<BatchApplier.Outcome> apply(List<StoreCommand<?>> commands) throws IOException {
      return write(applier.apply(commands));
    }

    void apply(int index, Entry entry) throws IOException {
      write(applier.apply(new LogPosition(entry.term(), index), entry.commands()));
    }

    /** The index of the next entry that this copy must receive. */
    int nextEntry() {
      return (int) applier.appliedPosition().index() + 1;
    }

    /** Replaces this copy with another one. Its large values have no bytes here. */
    void install(Replica source) throws IOException {
      ByteArrayOutputStream rows = new ByteArrayOutputStream();
      try (StoreSnapshot snapshot =
              PinnedCursor.open(source.database, new ExportPins(), StoreSnapshot::new);
          SnapshotInstall install =
              new SnapshotInstall(
                  databases,
                  files,
                  new SpaceGuard(() -> Long.MAX_VALUE, 0),
                  TestStores.receiver(files).incoming(),
                  (next, check) -> {
                    check.run();
                    databases.switchTo(next, database);
                  },
                  () -> {})) {
        snapshot.writeRows(rows);
        install.receiveRows(new ByteArrayInputStream(rows.toByteArray()));
        install.forEachMissingBlob(this::makeFile);
        install.finish();
      }
    }

    private void makeFile(BlobContent blob) {
      TestStores.makeBlob(files, blob.id());
    }

    private List<BatchApplier.Outcome> write(BatchApplier.Batch batch) throws IOException {
      applier.write(batch, false);
      for (BatchApplier.Outcome outcome : batch.outcomes()) {
        assertThat(outcome.refusal())
            .satisfiesAnyOf(
                it -> assertThat(it).isNull(), it -> assertThat(it).isInstanceOf(Refusal.class));
        answers.add(
            outcome.refusal() == null
                ? String.valueOf(outcome.answer())
                : outcome.refusal().getMessage());
      }
      return batch.outcomes();
    }

    List<String> rows() {
      List<String> rows = new ArrayList<>();
      try (Cursor cursor = database.cursor()) {
        while (cursor.next()) {
          rows.add(
              HexFormat.of().formatHex(cursor.key())
                  + "="
                  + HexFormat.of().formatHex(cursor.value()));
        }
      }
      return rows;
    }

    @Override
    public void close() throws IOException {
      database.close();
    }
  }

  /**
   * Creates commands that make sense for the copy that leads, which applies each before the next.
   */
  private static List<StoreCommand<?>> lead(Replica leader, long seed) throws IOException {
    ScriptedCommands script = new ScriptedCommands(new Random(seed));
    List<StoreCommand<?>> commands = new ArrayList<>();
    while (commands.size() < COMMANDS || script.kinds().size() < KINDS) {
      StoreCommand<?> next = script.next();
      commands.add(next);
      BatchApplier.Outcome outcome = leader.apply(List.of(next)).get(0);
      if (outcome.refusal() == null) {
        script.answered(next, outcome.answer());
      }
    }
    return commands;
  }

  private static void follow(Replica follower, List<StoreCommand<?>> commands, Random random)
      throws IOException {
    int from = 0;
    while (from < commands.size()) {
      int to = Math.min(commands.size(), from + 1 + random.nextInt(1 << random.nextInt(9)));
      follower.apply(commands.subList(from, to));
      from = to;
      if (random.nextInt(20) == 0) {
        follower.reopen();
      }
    }
  }

  /** An entry of a replicated log. */
  private record Entry(long term, List<StoreCommand<?>> commands) {}

  private static List<Entry> entries(List<StoreCommand<?>> commands, Random random) {
    List<Entry> entries = new ArrayList<>();
    long term = 1;
    for (int from = 0; from < commands.size(); ) {
      int to = Math.min(commands.size(), from + 1 + random.nextInt(1 << random.nextInt(6)));
      term += random.nextInt(10) / 9;
      entries.add(new Entry(term, commands.subList(from, to)));
      from = to;
    }
    return entries;
  }

  /**
   * Delivers each entry, and sometimes earlier ones again; after a restart, all entries after the
   * last one that the copy has written.
   */
  private void followShared(
      Replica follower, List<Entry> entries, Random random, Disturbance disturbance)
      throws IOException {
    int next = 1;
    int known = 0;
    for (int told = 0; next <= entries.size(); told++) {
      assertThat(told).as("deliveries of %d entries", entries.size()).isLessThan(MAX_DELIVERIES);
      follower.apply(next, entries.get(next - 1));
      known = Math.max(known, next);
      next++;
      int event = random.nextInt(30);
      if (event == 0) {
        // Never ahead of what the copy has seen, and without a gap.
        next = 1 + random.nextInt(next);
      } else if (event == 1) {
        disturbance.happen(follower, known);
        next = follower.nextEntry();
      }
    }
  }

  /** An event between two entries of a copy. */
  private interface Disturbance {
    void happen(Replica replica, int known) throws IOException;
  }

  private static LongStream seeds() {
    return LongStream.range(0, Effort.times(1));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void whatIsDeliveredTwiceIsAppliedOnce(long seed) throws IOException {
    Random random = new Random(seed);
    try (Replica leader = new Replica("leader", EngineChoice.AUTO);
        Replica follower = new Replica("follower", EngineChoice.AUTO);
        Replica straight = new Replica("straight", EngineChoice.AUTO)) {
      List<Entry> entries = entries(lead(leader, seed), random);
      deliver(straight, entries, entries.size());
      followShared(follower, entries, random, (replica, known) -> replica.reopen());
      assertThat(follower.rows()).isEqualTo(straight.rows());
      assertThat(follower.rowsButPosition()).isEqualTo(leader.rowsButPosition());
    }
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void lossesOfPowerChangeNothing(long seed) throws IOException {
    Random random = new Random(seed);
    MemoryEngine engine = new MemoryEngine(new MemoryEngine.Sizes(8 << 10, 2 << 10, 256));
    try (Replica leader = new Replica("leader", EngineChoice.AUTO);
        Replica straight = new Replica("straight", EngineChoice.AUTO);
        Replica follower = new Replica("follower", engine)) {
      List<Entry> entries = entries(lead(leader, seed), random);
      deliver(straight, entries, entries.size());
      followShared(
          follower,
          entries,
          random,
          (replica, known) -> {
            MemoryEngine.Loss[] losses = MemoryEngine.Loss.values();
            replica.losePower(
                () -> engine.loseUnsynced(random, losses[random.nextInt(losses.length)]));
            assertThat(replica.nextEntry()).isLessThanOrEqualTo(known + 1);
          });
      assertThat(follower.rows()).isEqualTo(straight.rows());
    }
  }

  /** Each copy takes over the current state of the other one, whichever is ahead, and continues. */
  @ParameterizedTest
  @MethodSource("seeds")
  void snapshotsChangeNothing(long seed) throws IOException {
    EngineChoice one = seed % 2 == 0 ? EngineChoice.NATIVE : EngineChoice.JAVA;
    EngineChoice other = seed % 2 == 0 ? EngineChoice.JAVA : EngineChoice.NATIVE;
    Random random = new Random(seed);
    try (Replica leader = new Replica("leader", EngineChoice.AUTO);
        Replica straight = new Replica("straight", one);
        Replica first = new Replica("first", one);
        Replica second = new Replica("second", other)) {
      List<Entry> entries = entries(lead(leader, seed), random);
      deliver(straight, entries, entries.size());
      for (int round = 0; round < SNAPSHOTS; round++) {
        boolean swap = random.nextBoolean();
        Replica taking = swap ? first : second;
        Replica giving = swap ? second : first;
        deliverSome(taking, entries, random);
        deliverSome(giving, entries, random);
        taking.install(giving);
        assertThat(taking.rows()).isEqualTo(giving.rows());
      }
      deliver(first, entries, entries.size());
      deliver(second, entries, entries.size());
      assertThat(first.rows()).isEqualTo(straight.rows());
      assertThat(second.rows()).isEqualTo(straight.rows());
    }
  }

  private static void deliverSome(Replica replica, List<Entry> entries, Random random)
      throws IOException {
    deliver(replica, entries, Math.min(entries.size(), replica.nextEntry() + random.nextInt(20)));
    if (random.nextInt(4) == 0) {
      replica.reopen();
    }
  }

  private static void deliver(Replica replica, List<Entry> entries, int last) throws IOException {
    for (int index = replica.nextEntry(); index <= last; index++) {
      replica.apply(index, entries.get(index - 1));
    }
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void batchesAndRestartsChangeNothing(long seed) throws IOException {
    try (Replica leader = new Replica("leader", EngineChoice.AUTO);
        Replica follower = new Replica("follower", EngineChoice.AUTO)) {
      follow(follower, lead(leader, seed), new Random(seed));
      assertThat(follower.rows()).isEqualTo(leader.rows());
      assertThat(follower.answers).isEqualTo(leader.answers);
      assertThat(follower.applier.lastCommandIndex()).isEqualTo(leader.applier.lastCommandIndex());
    }
  }

  @Test
  void bothEnginesHoldTheSame() throws IOException {
    try (Replica leader = new Replica("leader", EngineChoice.NATIVE);
        Replica follower = new Replica("follower", EngineChoice.JAVA)) {
      follow(follower, lead(leader, 7), new Random(7));
      assertThat(follower.rows()).isEqualTo(leader.rows());
    }
  }
}
