package io.kittenfs.store.database;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.error.Refusal;
import io.kittenfs.files.SyncedFile;
import io.kittenfs.model.Key;
import io.kittenfs.model.KeyHash;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.ObjectLock;
import io.kittenfs.store.record.Layer;
import io.kittenfs.store.record.StoredRecord;
import io.kittenfs.text.PercentEncoding;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The damage that was found in a store: damaged values, and the first problem with any other row. A
 * marker file records across restarts that there is damage, until a verification has found the
 * details again. Thread-safe.
 */
public final class Damage {
  private static final Logger LOGGER = LoggerFactory.getLogger(Damage.class);

  /**
   * The most damaged values that are tracked: enough to show that the disk must be replaced. Each
   * is checked again at every heartbeat.
   */
  private static final int MAX_VALUES = 100;

  private static final String REPAIR_NOTICE = "It will be replaced from another copy";

  /** The placeholder for the id of a record that cannot be read. */
  private static final long UNKNOWN_ID = -1;

  private final boolean hasOtherCopies;

  private final StoreDatabases databases;
  private volatile String found;

  /** Whether damage was known before the store was opened, and has not been verified since. */
  private volatile boolean isUnverified;

  /** Whether the marker file exists; guarded by this. */
  private boolean isMarked;

  /**
   * @param asVersion the address of the record among the old versions of its key; it lies there if
   *     it is an old version now, or once it is replaced
   */
  private record RecordAddress(KeyHash hash, KeyHash asVersion) {}

  /** The ids of the damaged records, by their addresses in the database. */
  private final Map<RecordAddress, Long> values = new ConcurrentHashMap<>();

  /**
   * Reads whether damage was known when the store was last open.
   *
   * @param hasOtherCopies whether there are other copies to repair it from
   */
  public Damage(boolean hasOtherCopies, StoreDatabases databases) throws IOException {
    this.hasOtherCopies = hasOtherCopies;
    this.databases = databases;
    this.isMarked = Files.exists(databases.damageMark());
    this.isUnverified = isMarked;
  }

  /**
   * Whether the store was marked as damaged before it was opened, and no complete verification has
   * found out since then what is still damaged.
   */
  public boolean isUnverified() {
    return isUnverified;
  }

  /** Whether a table of the database may be unreadable, and not only the file of a value. */
  public boolean mayAffectTables() {
    return isUnverified || found != null || values.containsValue(UNKNOWN_ID);
  }

  /** Notes the end of a complete verification, which has recorded all damage. */
  public void verified() {
    isUnverified = false;
    updateMark();
  }

  private synchronized void updateMark() {
    boolean isDamaged = isUnverified || found != null || !values.isEmpty();
    if (isDamaged == isMarked) {
      return;
    }
    isMarked = isDamaged;
    try {
      if (isDamaged) {
        SyncedFile.write(databases.damageMark(), "");
      } else {
        Files.deleteIfExists(databases.damageMark());
      }
    } catch (IOException e) {
      LOGGER.warn("Whether this store is damaged could not be saved: {}", e.toString());
    }
  }

  /** A description of the damage; empty if none was found. */
  public Optional<String> description() {
    return Optional.ofNullable(found)
        .or(() ->
            Optional.of(values.size()).filter(count -> count > 0).map(Damage::describeValueCount));
  }

  private static String describeValueCount(int count) {
    return "damaged values: " + count;
  }

  /** Records a problem with rows, unless there is one already. */
  public synchronized void recordDamage(String problem) {
    if (found == null) {
      found = problem;
      updateMark();
      LOGGER.error("The data on the disk is damaged: {}", problem);
    }
  }

  /** Records that the value of a record is damaged. */
  public void recordDamagedValue(StoredRecord record) {
    Metadata damaged = record.metadata();
    if (addIfNew(
        new RecordAddress(damaged.key().hash(), Layer.VERSIONS.addressOf(damaged)),
        damaged.historyId())) {
      LOGGER.error(
          "The value of the key {} is damaged on the disk. {}",
          keyForLog(record),
          hasOtherCopies
              ? REPAIR_NOTICE
              : !ObjectLock.of(damaged).isNone()
                  ? "It is locked, so it stays listed. Only a backup has its value"
                  : damaged.origin().born() == 0
                      ? "Delete the key, and then store it again"
                      : "Remove its version "
                          + damaged.versionId()
                          + " with S3, or destroy all old ones with `kittenfs rm --old-versions kv:KEY`");
    }
  }

  /** Whether the value of a record is known to be damaged. */
  public boolean has(Metadata value) {
    return !values.isEmpty()
        && Long.valueOf(value.historyId())
            .equals(
                values.get(new RecordAddress(value.key().hash(), Layer.VERSIONS.addressOf(value))));
  }

  /** The key of a record, encoded for log lines. */
  public static String keyForLog(StoredRecord record) {
    return PercentEncoding.encodePath(record.metadata().key().text());
  }

  /** Records that the record of a key cannot be read. */
  public void recordUnreadable(Key key) {
    if (addIfNew(new RecordAddress(key.hash(), key.hash()), UNKNOWN_ID)) {
      LOGGER.error(
          "The record of the key {} cannot be read: the disk is damaged. {}",
          PercentEncoding.encodePath(key.text()),
          hasOtherCopies ? REPAIR_NOTICE : "Writing or deleting the key fails, too");
    }
  }

  private boolean addIfNew(RecordAddress place, long version) {
    boolean isNew =
        values.size() < MAX_VALUES && !Long.valueOf(version).equals(values.put(place, version));
    updateMark();
    return isNew;
  }

  /**
   * The number of values that are still damaged; at least 1 if there is a problem with any other
   * row.
   *
   * @param records finds the record at an address
   */
  public long countDamagedValues(BiFunction<Layer, KeyHash, Optional<StoredRecord>> records) {
    values.entrySet().removeIf(value -> !exists(value.getKey(), value.getValue(), records));
    updateMark();
    return Math.max(values.size(), found != null || isUnverified ? 1 : 0);
  }

  private static boolean exists(
      RecordAddress place, long id, BiFunction<Layer, KeyHash, Optional<StoredRecord>> records) {
    try {
      return Stream.of(
              records.apply(Layer.VALUES, place.hash()),
              records.apply(Layer.VERSIONS, place.asVersion()))
          .flatMap(Optional::stream)
          .anyMatch(it -> it.metadata().historyId() == id);
    } catch (KittenException e) {
      return true;
    }
  }

  /** Forgets all damage after the database was replaced. */
  public synchronized void forget() {
    found = null;
    values.clear();
    verified();
  }

  /** Runs an action that reads rows. If rows cannot be read, that is recorded as damage. */
  public <T> T recordReadFailures(Supplier<T> reading) {
    try {
      return reading.get();
    } catch (Refusal e) {
      throw e;
    } catch (KittenException e) {
      if (e.code() == ErrorCode.INTERNAL) {
        recordDamage(e.getCause() == null ? e.getMessage() : e.getMessage() + " " + e.getCause());
      }
      throw e;
    }
  }
}
