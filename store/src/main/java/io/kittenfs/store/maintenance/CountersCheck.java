package io.kittenfs.store.maintenance;

import io.kittenfs.leveldb.Cursor;
import io.kittenfs.leveldb.Database;
import io.kittenfs.store.record.Counters;
import io.kittenfs.store.record.GenerationState;
import io.kittenfs.store.record.Layer;
import io.kittenfs.store.record.NameEntry;
import io.kittenfs.store.record.RowKeys;
import io.kittenfs.store.record.StoreView;
import io.kittenfs.store.record.StoredRecord;
import io.kittenfs.store.record.ValueRowTotals;
import io.kittenfs.store.value.ValueRow;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares the counters of a store with its content: for each generation its keys, bytes and digest
 * with its records and names, and the blobs and the rows of values with the records that name them.
 * Reads every record once, as of one moment, and changes nothing. Not thread-safe.
 */
public final class CountersCheck {
  private static final Logger LOGGER = LoggerFactory.getLogger(CountersCheck.class);

  private final Database database;
  private final BooleanSupplier closed;
  private final Map<Generation, GenerationTally> tallies = new TreeMap<>();
  private long blobCount;
  private long valueRowBytes;
  private long namedValueRowBytes;
  private long countedValueRowBytes;

  /**
   * Creates a check, to be run once.
   *
   * @param closed whether the store is closing; the check then stops and reports nothing
   */
  public CountersCheck(Database database, BooleanSupplier closed) {
    this.database = database;
    this.closed = closed;
  }

  private record Generation(int slot, int number) implements Comparable<Generation> {
    @Override
    public int compareTo(Generation other) {
      return slot == other.slot
          ? Integer.compare(number, other.number)
          : Integer.compare(slot, other.slot);
    }
  }

  private static final class GenerationTally {
    private Counters storedCounters = Counters.ZERO;
    private Counters countersFromRecords = Counters.ZERO;
    private long nameCount;
    private long blobCount;

    boolean agrees() {
      return storedCounters.equals(countersFromRecords) && nameCount == countersFromRecords.keys();
    }
  }

  private interface RowVisitor {
    void read(byte[] key, byte[] value);
  }

  /** Runs the check and logs the result in one line. */
  void runAndLog() {
    LOGGER.info("The power failed while this store was open; its counters are being checked");
    List<String> disagreements = run();
    if (closed.getAsBoolean()) {
      return;
    }
    if (disagreements.isEmpty()) {
      LOGGER.info(
          "The counters of {} keys match their records after the loss of power",
          tallies.values().stream().mapToLong(tally -> tally.countersFromRecords.keys()).sum());
    } else {
      LOGGER.error(
          "After the loss of power, the counters do not match the records: {}",
          String.join("; ", disagreements));
    }
  }

  /** Runs the check and describes each mismatch; empty if there is none. */
  public List<String> run() {
    try (Cursor cursor = database.cursor()) {
      readRows(
          cursor,
          RowKeys.generations(),
          (key, value) -> tally(key).storedCounters = GenerationState.decode(value).counters());
      readRows(cursor, RowKeys.liveBlobs(), (key, value) -> blobCount++);
      readRows(cursor, RowKeys.valueRows(), (key, value) -> valueRowBytes += value.length);
      countedValueRowBytes =
          new StoreView(cursor::get).valueRowTotals().map(ValueRowTotals::bytes).orElse(0L);
      readRows(cursor, RowKeys.names(), (key, value) -> addNames(NameEntry.decode(value)));
      readRows(cursor, RowKeys.formerNames(), (key, value) -> addNames(NameEntry.decode(value)));
      for (byte[] index : List.of(RowKeys.markName(new byte[0]), RowKeys.eventName(new byte[0]))) {
        readRows(cursor, index, (key, value) -> addNames(NameEntry.decode(value)));
      }
      readRows(
          cursor,
          RowKeys.records(),
          (key, value) -> {
            addRecord(tally(key), StoredRecord.decode(value));
            if (Layer.of(RowKeys.generationOf(key)) == Layer.ANSWERS) {
              // Remembered results have no index of names, so count each record as its own name.
              tally(key).nameCount++;
            }
          });
    }
    return closed.getAsBoolean() ? List.of() : disagreements();
  }

  private void readRows(Cursor cursor, byte[] family, RowVisitor row) {
    cursor.seek(family);
    while (!closed.getAsBoolean() && cursor.nextWithin(family)) {
      row.read(cursor.key(), cursor.value());
    }
  }

  private void addNames(NameEntry entry) {
    for (int generation : entry.generations()) {
      tally(new Generation(entry.slot(), generation)).nameCount += entry.recordCountIn(generation);
    }
  }

  private void addRecord(GenerationTally tally, StoredRecord record) {
    tally.countersFromRecords = tally.countersFromRecords.plus(record);
    tally.blobCount += record.blob().isPresent() ? 1 : 0;
    namedValueRowBytes += record.value() instanceof ValueRow row ? row.size() : 0;
  }

  private GenerationTally tally(byte[] key) {
    return tally(new Generation(RowKeys.slotOf(key), RowKeys.generationOf(key)));
  }

  private GenerationTally tally(Generation generation) {
    return tallies.computeIfAbsent(generation, unseen -> new GenerationTally());
  }

  private List<String> disagreements() {
    List<String> disagreements = new ArrayList<>();
    tallies.forEach((generation, tally) -> {
      if (!tally.agrees()) {
        disagreements.add(
            String.format(
                "part %d, generation %d: %d keys (%d bytes) counted, %d (%d bytes) and %d names found%s",
                generation.slot(),
                generation.number(),
                tally.storedCounters.keys(),
                tally.storedCounters.bytes(),
                tally.countersFromRecords.keys(),
                tally.countersFromRecords.bytes(),
                tally.nameCount,
                tally.storedCounters.equals(tally.countersFromRecords)
                    ? ""
                    : ", with a different digest"));
      }
    });
    long named = tallies.values().stream().mapToLong(tally -> tally.blobCount).sum();
    if (named != blobCount) {
      disagreements.add(named + " records name a blob, " + blobCount + " blobs are known");
    }
    if (namedValueRowBytes != valueRowBytes || countedValueRowBytes != valueRowBytes) {
      disagreements.add(
          String.format(
              "the rows of values have %d bytes, records name %d, and %d are counted",
              valueRowBytes, namedValueRowBytes, countedValueRowBytes));
    }
    return disagreements;
  }
}
