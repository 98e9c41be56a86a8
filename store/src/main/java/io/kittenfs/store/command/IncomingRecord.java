package io.kittenfs.store.command;

import io.kittenfs.model.KeyHash;
import io.kittenfs.store.record.Layer;
import io.kittenfs.store.record.StoredRecord;
import io.kittenfs.store.value.BlobValue;
import java.util.Optional;

/**
 * One change in a stream of records from another store: a record as the source has it, or the
 * removal of a key. A key's records in other layers, such as its old versions, follow as separate
 * changes.
 *
 * @param hash the hash of the key, or the address of an entry in its history
 * @param record empty for a removal
 * @param layer the layer of the record; {@link Layer#VALUES} for a removal
 */
public record IncomingRecord(KeyHash hash, Optional<StoredRecord> record, Layer layer) {

  /** The record of a key in a layer at the source. */
  public static IncomingRecord of(Layer layer, StoredRecord record) {
    return new IncomingRecord(layer.addressOf(record.metadata()), Optional.of(record), layer);
  }

  /** The removal of a key at the source. */
  public static IncomingRecord removal(KeyHash hash) {
    return new IncomingRecord(hash, Optional.empty(), Layer.VALUES);
  }

  /** The size of the value in bytes, wherever it is stored; 0 for a removal. */
  public long size() {
    return record.map(it -> it.metadata().size()).orElse(0L);
  }

  /** The value, if it is large. */
  Optional<BlobValue> blob() {
    return record.flatMap(it -> BlobValue.of(it.value()));
  }

  /** The approximate size of this change in a command, in bytes. */
  public int weight() {
    return 1 + record.map(it -> Integer.BYTES + it.maxEncodedBytes()).orElse(KeyHash.BYTES);
  }
}
