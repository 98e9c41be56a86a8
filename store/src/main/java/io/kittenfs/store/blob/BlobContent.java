package io.kittenfs.store.blob;

import com.google.common.hash.HashCode;
import io.kittenfs.leveldb.Cursor;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.ValueSource;
import io.kittenfs.store.record.Formats;
import io.kittenfs.store.record.RowKeys;
import io.kittenfs.store.record.StoredRecord;
import io.kittenfs.store.value.BlobId;
import io.kittenfs.store.value.BlobValue;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A large value of a store: the name of its file, which is never used again, and the expected
 * content.
 *
 * @param id the name of the file
 * @param digest the digest of its bytes, as in its record
 * @param size the number of its bytes
 */
public record BlobContent(BlobId id, HashCode digest, long size) {
  /**
   * Passes on each large value that a record in this view names, with constant memory.
   *
   * @param view is at an arbitrary key afterwards
   */
  public static void forEach(Cursor view, Consumer<BlobContent> consumer) {
    byte[] records = RowKeys.records();
    view.seek(records);
    while (view.nextWithin(records)) {
      of(Formats.decode(view.value(), StoredRecord::decode)).ifPresent(consumer);
    }
  }

  /** The large value that a record names, if there is one. */
  public static Optional<BlobContent> of(StoredRecord record) {
    Metadata metadata = record.metadata();
    return record.blob().map(id -> new BlobContent(id, metadata.digest(), metadata.size()));
  }

  /** The inverse of {@link #asPart}. */
  public static BlobContent of(ValueSource.Joined.Part part) {
    return new BlobContent(
        new BlobId(part.name()), HashCode.fromString(part.digest()), part.size());
  }

  ValueSource.Joined.Part asPart() {
    return new ValueSource.Joined.Part(id.hex(), size, digest.toString());
  }

  /** A large value that a record names, or will name. */
  public static BlobContent of(BlobValue value) {
    return new BlobContent(value.id(), HashCode.fromBytes(value.digest()), value.size());
  }
}
