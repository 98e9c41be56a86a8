package io.kittenfs.store;

import com.google.common.collect.Iterables;
import io.kittenfs.model.Key;
import io.kittenfs.model.Metadata;
import io.kittenfs.store.blob.BlobContent;
import io.kittenfs.store.blob.OpenValue;
import io.kittenfs.store.blob.StagedValues;
import io.kittenfs.store.blob.ValueWriter;
import io.kittenfs.store.record.BlobValue;
import io.kittenfs.store.record.StagedValue;
import io.kittenfs.store.record.StoredRecord;
import io.kittenfs.wire.ValuePart;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;

/**
 * Stages a value that consists of other values of the store, without copying the large ones.
 * Thread-safe.
 */
final class PartJoiner {
  private final StoreReader reader;
  private final StagedValues values;
  private final UploadDigests digests;

  PartJoiner(StoreReader reader, StagedValues values, UploadDigests digests) {
    this.reader = reader;
    this.values = values;
    this.digests = digests;
  }

  /** As {@link Store#join}. */
  Optional<StagedValue> join(List<ValuePart> parts, LongConsumer checkSize) throws IOException {
    List<Metadata> found = new ArrayList<>();
    List<BlobContent> blobs = new ArrayList<>();
    for (ValuePart part : parts) {
      if (blobs.size() < found.size()) {
        // Clients of S3 make only the last part small.
        return Optional.empty();
      }
      StoredRecord record = reader.record(Key.of(part.key()).hash()).orElseThrow(part::changed);
      part.require(record.metadata());
      if (record.metadata().size() > 0) {
        found.add(record.metadata());
        BlobContent.of(record).ifPresent(blobs::add);
      }
    }
    if (blobs.isEmpty()) {
      return Optional.empty();
    }
    long size = found.stream().mapToLong(Metadata::size).sum();
    checkSize.accept(size);
    byte[] digest = digests.of(found);
    if (blobs.size() == found.size()) {
      return values.join(blobs, size, digest);
    }
    BlobValue last = asBlob(Iterables.getLast(found));
    try {
      values.replicate(last);
      blobs.add(BlobContent.of(last));
      return values.join(blobs, size, digest);
    } finally {
      values.discard(last);
    }
  }

  private BlobValue asBlob(Metadata small) throws IOException {
    ValuePart part = ValuePart.of(small);
    try (OpenValue value = reader.get(small.key().hash()).orElseThrow(part::changed);
        ValueWriter writer = values.newBlob()) {
      part.require(value.metadata());
      value.writeTo(writer, 0, small.size());
      return BlobValue.of(writer.finish()).orElseThrow();
    }
  }
}
