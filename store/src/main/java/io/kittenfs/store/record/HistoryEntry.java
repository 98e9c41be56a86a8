package io.kittenfs.store.record;

import io.kittenfs.model.KeyHash;
import io.kittenfs.model.Metadata;

/** The present value of a key, or a former one, with the layer in which it lies. Immutable. */
public record HistoryEntry(Layer layer, StoredRecord record) {
  public Metadata metadata() {
    return record.metadata();
  }

  /**
   * As {@link Metadata#id}. A former value of an earlier release has only the version of the value
   * that replaced it.
   */
  public long id() {
    return layer != Layer.VALUES && metadata().origin().born() == 0
        ? metadata().version() - 1
        : metadata().id();
  }

  public KeyHash address() {
    return layer.addressOf(metadata());
  }

  public boolean isMarker() {
    return metadata().isMarker();
  }

  /** Whether it stays only as long as undo keeps it. */
  public boolean isForUndo() {
    return layer == Layer.KEPT || layer == Layer.HELD;
  }

  /** The record as readers get it: a former value has the ETag that it was stored with. */
  public StoredRecord readable() {
    return layer == Layer.VALUES ? record : record.withVersion(id());
  }
}
