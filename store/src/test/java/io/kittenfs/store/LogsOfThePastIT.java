package io.kittenfs.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.leveldb.Cursor;
import io.kittenfs.leveldb.Database;
import io.kittenfs.leveldb.MemoryEngine;
import io.kittenfs.log.BatchApplier;
import io.kittenfs.log.Command;
import io.kittenfs.store.command.ChangeListener;
import io.kittenfs.store.command.StoreCodec;
import io.kittenfs.store.command.StoreStateMachine;
import io.kittenfs.store.legacy.LegacyCodec;
import io.kittenfs.store.legacy.LegacyTransaction;
import io.kittenfs.store.legacy.LegacyWrite;
import io.kittenfs.store.record.RowKeys;
import io.kittenfs.wire.UpgradeGate;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.zip.CRC32;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The commands of earlier releases still have the same effect, byte for byte. After an upgrade, a
 * copy applies the rest of its log, and must reach the rows of the copies that did so before.
 *
 * <p>Each file in {@code resources/logs} is the log of one store from its creation on. Its commands
 * were chosen at random, in the nestings that a release submits. The classes of that release
 * encoded and applied them, and the file has the outcome of each and a checksum of all rows after
 * it. A name with several formats is a store that was upgraded, with writes between all steps of
 * each upgrade. {@code rare-cases} passes through formats 4 to 7 with cases that chance does not
 * reach. The releases are 61637424 (format 1), 0ed88302 (4), 21462f2e (5), 882c5f2f (6) and
 * 163faeac (7).
 *
 * <p>Users have such logs, so a failure is never a reason to change a file.
 */
class LogsOfThePastIT {
  private static final String APPLIED = "APPLIED";

  @TempDir Path directory;

  /**
   * A command, and what its release made of it.
   *
   * @param outcome {@link #APPLIED}, or the error code of the refusal
   * @param rows the {@link #checksumOfRows} afterwards
   */
  private record Entry(ByteBuffer command, String outcome, int rows) {}

  @ParameterizedTest
  @ValueSource(
      strings = {
        "format-1",
        "format-4",
        "format-5",
        "format-6",
        "format-7",
        "formats-4-5-6-7",
        "formats-4-6",
        "formats-4-7",
        "formats-5-7",
        "rare-cases"
      })
  void eachCommandHasTheEffectThatItHad(String log) throws IOException {
    replay(log, UnaryOperator.identity());
  }

  /** Neither the named fields nor the wrappers for a rolling upgrade lose anything. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aCommandThatThisReleaseWritesAgainHasTheSameEffect(boolean isUpgraded) throws IOException {
    LegacyCodec codec = new LegacyCodec(new StoreCodec(), () -> isUpgraded);
    replay(
        "format-7",
        bytes -> {
          Command<?> command = codec.decode(bytes);
          return command instanceof LegacyWrite ? bytes : ByteBuffer.wrap(codec.encode(command));
        });
  }

  private void replay(String log, UnaryOperator<ByteBuffer> rewrite) throws IOException {
    List<Entry> entries = read(log);
    assertThat(entries).isNotEmpty();
    MemoryEngine engine = new MemoryEngine(new MemoryEngine.Sizes(4 << 20, 32 << 10, 4 << 10));
    try (Database database = Database.open(directory, engine, RowKeys.residentFamilies())) {
      for (int i = 0; i < entries.size(); i++) {
        Entry entry = entries.get(i);
        BatchApplier.Batch batch = apply(rewrite.apply(entry.command()), database);
        Command<?> command = batch.commands().getFirst();
        BatchApplier.Outcome outcome = batch.outcomes().getFirst();
        assertThat(outcome.refusal() == null ? APPLIED : outcome.refusal().code().name())
            .as("%s of entry %d of %s: %s", outcome, i, log, command)
            .isEqualTo(entry.outcome());
        assertThat(checksumOfRows(database))
            .as("the rows after entry %d of %s: %s", i, log, command)
            .isEqualTo(entry.rows());
      }
    }
  }

  private static BatchApplier.Batch apply(ByteBuffer command, Database database)
      throws IOException {
    BatchApplier applier =
        new BatchApplier(
            database,
            new StoreStateMachine(
                LegacyTransaction::begin, _ -> {}, _ -> {}, (_, _) -> {}, ChangeListener.NONE));
    BatchApplier.Batch batch =
        applier.apply(List.of(new LegacyCodec(new StoreCodec(), UpgradeGate.OPEN).decode(command)));
    applier.write(batch, false);
    return batch;
  }

  /** The sum of the CRC-32 of each row's key and value. */
  private static int checksumOfRows(Database database) {
    int sum = 0;
    try (Cursor cursor = database.cursor()) {
      while (cursor.next()) {
        CRC32 row = new CRC32();
        row.update(cursor.key());
        row.update(cursor.value());
        sum += (int) row.getValue();
      }
    }
    return sum;
  }

  private static List<Entry> read(String log) throws IOException {
    try (DataInputStream in =
        new DataInputStream(
            new BufferedInputStream(
                new GZIPInputStream(
                    LogsOfThePastIT.class.getResourceAsStream("/logs/" + log + ".log.gz"))))) {
      List<Entry> entries = new ArrayList<>();
      for (int left = in.readInt(); left > 0; left--) {
        entries.add(
            new Entry(ByteBuffer.wrap(in.readNBytes(in.readInt())), in.readUTF(), in.readInt()));
      }
      return entries;
    }
  }
}
