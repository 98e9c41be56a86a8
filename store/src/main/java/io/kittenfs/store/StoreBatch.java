package io.kittenfs.store;

import io.kittenfs.model.IdempotencyKey;
import io.kittenfs.model.Key;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.Precondition;
import io.kittenfs.store.blob.OpenValue;
import io.kittenfs.store.record.Stored;
import io.kittenfs.store.record.StoredRecord;
import java.util.Optional;

/**
 * Reads keys and prepares writes without asking other copies each time: {@link Store#prepare} does
 * that once for all. Each method is like that of {@link Store} with the same name.
 */
public final class StoreBatch {

  private final StoreReader reader;
  private final StoreWriter writer;
  private final UploadDigests uploads;

  StoreBatch(StoreReader reader, StoreWriter writer, UploadDigests uploads) {
    this.reader = reader;
    this.writer = writer;
    this.uploads = uploads;
  }

  /** As {@link Store#get}. */
  public Optional<OpenValue> get(Key key) {
    return reader.get(key.hash(), reader::recordWithinRead);
  }

  /** As {@link Store#metadata(Key)}. */
  public Optional<Metadata> metadata(Key key) {
    return reader.recordWithinRead(key.hash()).map(StoredRecord::metadata);
  }

  /** As {@link Store#put}. */
  public PreparedWrite<Stored> put(Key key, PutRequest request) {
    return writer
        .put(key, request, reader::recordWithinRead)
        .then(
            result -> {
              Stored stored = result.get();
              uploads.stored(key);
              return stored;
            });
  }

  /** As {@link Store#delete(Key, Precondition, boolean, Optional)}. */
  public PreparedWrite<Optional<Metadata>> delete(
      Key key, Precondition condition, boolean forever, Optional<IdempotencyKey> once) {
    return writer.delete(key, condition, forever, once, reader::recordWithinRead);
  }

  /** As {@link Store#deleteAndHold}. */
  public PreparedWrite<Optional<Metadata>> deleteAndHold(
      Key key, Precondition condition, Optional<IdempotencyKey> once) {
    return writer.deleteAndHold(key, condition, once, reader::recordWithinRead);
  }

  /** As {@link Store#undo(Key, Precondition, Optional)}. */
  public PreparedWrite<Optional<Metadata>> undo(
      Key key, Precondition condition, Optional<IdempotencyKey> once) {
    return writer.undo(key, condition, once);
  }

  /** As {@link Store#forgetHeld}. */
  public PreparedWrite<Boolean> forgetHeld(Key key) {
    return writer.forgetHeld(key);
  }
}
