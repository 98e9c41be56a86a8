package io.kittenfs.store;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.error.NotOwnerException;
import io.kittenfs.model.Key;
import io.kittenfs.model.Metadata;
import io.kittenfs.store.blob.OpenValue;
import io.kittenfs.store.record.StoredRecord;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Reads from one copy of a store, whether or not it leads. The data may be old, but its maximum age
 * is known. Use it for a single read, in one thread.
 */
public final class StaleView {
  private final StoreReader reader;
  private final StoreReader.RecordLookup records;
  private final Supplier<Duration> age;
  private final Duration maxAge;

  /**
   * @param records finds the record of a key
   * @param age the maximum age of data that is read from now on
   * @param maxAge the maximum age that the caller accepts
   */
  StaleView(
      StoreReader reader,
      StoreReader.RecordLookup records,
      Supplier<Duration> age,
      Duration maxAge) {
    this.reader = reader;
    this.records = records;
    this.age = age;
    this.maxAge = maxAge;
  }

  /**
   * Opens the value of a key. The caller closes it.
   *
   * @throws NotOwnerException when the key's slot is not here
   * @throws KittenException UNAVAILABLE while the value's file is not here
   */
  public Optional<OpenValue> get(Key key) {
    return reader.get(key.hash(), records);
  }

  /**
   * The metadata of a key, without opening its value.
   *
   * @throws NotOwnerException when the key's slot is not here
   */
  public Optional<Metadata> metadata(Key key) {
    return records.of(key.hash()).map(StoredRecord::metadata);
  }

  /**
   * The maximum age of the data that was read: the data includes every write that was acknowledged
   * longer ago than this.
   *
   * @throws KittenException UNAVAILABLE when this exceeds the accepted age
   */
  public Duration age() {
    Duration now = age.get();
    if (now.compareTo(maxAge) > 0) {
      throw new KittenException(
          ErrorCode.UNAVAILABLE,
          "This disk's copy of the object may be "
              + now.toMillis()
              + " ms old, but the request accepts at most "
              + maxAge.toMillis()
              + " ms (?max_stale=). Retry, or accept older data.");
    }
    return now;
  }
}
