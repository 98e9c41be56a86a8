package io.kittenfs.store.transfer;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.leveldb.Cursor;
import io.kittenfs.model.KeyHash;
import io.kittenfs.store.blob.BlobContent;
import io.kittenfs.store.blob.BlobKeeper;
import io.kittenfs.store.blob.BlobReader;
import io.kittenfs.store.blob.OpenBlob;
import io.kittenfs.store.blob.OpenInlineValue;
import io.kittenfs.store.blob.OpenValue;
import io.kittenfs.store.database.Damage;
import io.kittenfs.store.database.PinnedCursor;
import io.kittenfs.store.record.Counters;
import io.kittenfs.store.record.Layer;
import io.kittenfs.store.record.RowKeys;
import io.kittenfs.store.record.SlotState;
import io.kittenfs.store.record.StoreView;
import io.kittenfs.store.record.StoredRecord;
import io.kittenfs.store.record.TransferFormat;
import java.io.Closeable;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A consistent view of one slot, whose records or logged changes can be streamed to another store.
 * Not thread-safe.
 */
public final class StoreExport implements Closeable {
  private static final Logger LOGGER = LoggerFactory.getLogger(StoreExport.class);

  private final PinnedCursor pinned;
  private final Cursor cursor;
  private final BlobKeeper blobs;
  private final int slot;
  private final StoreView view;
  private final SlotState state;
  private final Counters counters;
  private final Counters countersOfOtherLayers;

  /**
   * Describes a stream of changes.
   *
   * @param upTo the position after which to ask for changes the next time
   * @param records the number of records and removals
   * @param bytes the sum of the sizes of the records' values
   * @param more whether the view had more changes than the limit
   */
  public record ChangesSummary(long upTo, long records, long bytes, boolean more) {}

  /**
   * @param pinned is closed together with this export
   */
  public StoreExport(PinnedCursor pinned, BlobKeeper blobs, int slot) {
    this.pinned = pinned;
    this.cursor = pinned.view();
    this.blobs = blobs;
    this.slot = slot;
    this.view = new StoreView(cursor::get);
    this.state = view.slot(slot);
    this.counters = view.counters(slot);
    this.countersOfOtherLayers = view.countersOfOtherLayers(slot);
  }

  /** The command index of this view, which has every change up to it. Ask for changes after it. */
  public long commandIndex() {
    return pinned.position();
  }

  SlotState state() {
    return state;
  }

  /**
   * Writes all records in {@link TransferFormat}, with constant memory, and then those of the other
   * layers.
   *
   * @throws KittenException INTERNAL naming the key whose file cannot be read, UNAVAILABLE when a
   *     file has not arrived from another copy yet
   * @throws IOException when the receiver or the disk fails; the stream then has no end mark
   */
  public void writeTo(OutputStream stream) throws IOException {
    DataOutputStream out = new DataOutputStream(stream);
    TransferFormat.writeStart(out);
    for (Layer layer : Layer.values()) {
      writeAll(out, layer);
    }
    TransferFormat.writeEnd(
        out,
        new TransferFormat.End(
            counters.keys() + countersOfOtherLayers.keys(),
            counters.bytes() + countersOfOtherLayers.bytes()));
    out.flush();
  }

  private void writeAll(DataOutputStream out, Layer layer) throws IOException {
    byte[] prefix = RowKeys.records(slot, layer.generationNumber(state.generation()));
    cursor.seek(prefix);
    while (cursor.nextWithin(prefix)) {
      write(out, StoredRecord.decode(cursor.value()), layer, new StoreView(cursor::getAndStay));
    }
  }

  /** Whether the slot's move has logged changes after this command index. */
  public boolean hasChangesAfter(long commandIndex) {
    cursor.seek(RowKeys.changesFrom(slot, state.move(), commandIndex + 1));
    return cursor.nextWithin(RowKeys.changes(slot, state.move()));
  }

  /**
   * Writes each key that the slot's move has logged as changed, in its current state in this view,
   * with constant memory.
   *
   * @param afterCommandIndex only changes after this command index; see {@link #commandIndex} and
   *     {@link ChangesSummary#upTo}
   * @param maxChanges the approximate maximum number of changes, at least 1; the changes of one
   *     command are never split
   * @throws IOException when the receiver or the disk fails; the stream then has no end mark
   */
  public ChangesSummary writeChangesTo(OutputStream stream, long afterCommandIndex, int maxChanges)
      throws IOException {
    byte[] prefix = RowKeys.changes(slot, state.move());
    Set<KeyHash> changed = new LinkedHashSet<>();
    long last = afterCommandIndex;
    int rows = 0;
    cursor.seek(RowKeys.changesFrom(slot, state.move(), afterCommandIndex + 1));
    boolean more = cursor.nextWithin(prefix);
    while (more && (rows < maxChanges || RowKeys.commandIndexOf(cursor.key()) == last)) {
      changed.add(RowKeys.hashOf(cursor.key()));
      last = RowKeys.commandIndexOf(cursor.key());
      rows++;
      more = cursor.nextWithin(prefix);
    }
    DataOutputStream out = new DataOutputStream(stream);
    TransferFormat.writeStart(out);
    long records = 0;
    long bytes = 0;
    for (KeyHash hash : changed) {
      for (Layer layer : Layer.values()) {
        Optional<StoredRecord> record = view.record(layer, slot, state.generation(), hash);
        if (record.isPresent()) {
          write(out, record.get(), layer, view);
          records++;
          bytes += record.get().metadata().size();
        } else if (layer == Layer.VALUES) {
          TransferFormat.writeRemoval(out, hash);
        }
      }
    }
    TransferFormat.writeEnd(out, new TransferFormat.End(records, bytes));
    out.flush();
    return new ChangesSummary(
        more ? last : Math.max(last, pinned.position()), changed.size(), bytes, more);
  }

  private void write(DataOutputStream out, StoredRecord record, Layer layer, StoreView values)
      throws IOException {
    if (blobs.isLost(record)) {
      LOGGER.error(
          "A locked version of the key {} moves without its lost value", Damage.keyForLog(record));
      TransferFormat.writeRecordWithLostValue(out, record, layer);
      return;
    }
    TransferFormat.writeHeader(out, record, layer);
    try (OpenValue value = open(record, values)) {
      value.writeTo(out, 0, record.metadata().size());
    }
  }

  private OpenValue open(StoredRecord record, StoreView values) {
    if (record.blob().isEmpty()) {
      return new OpenInlineValue(
          record.metadata(), values.smallValueOf(record).orElseThrow(() -> missing(record)));
    }
    BlobContent blob = BlobContent.of(record).orElseThrow();
    BlobReader reader;
    try {
      reader = blobs.open(blob);
    } catch (IOException e) {
      // The receiver only sees the stream break off. Its operator may not be allowed to know the
      // keys, so only the log names the key.
      LOGGER.error("The file of the key {} cannot be read", Damage.keyForLog(record), e);
      throw new KittenException(
          ErrorCode.INTERNAL,
          "The file of a large object cannot be read, so its part of the store cannot be"
              + " copied. Restore the file, or store or delete the object with the hash "
              + record.metadata().key().hash()
              + ", which the server's log names. Delete an old version by its id, or destroy all old ones with `kittenfs rm --old-versions kv:KEY`.",
          e);
    }
    return new OpenBlob(record.metadata(), reader, () -> blobs.handleDamagedFile(record));
  }

  private static KittenException missing(StoredRecord record) {
    LOGGER.error("The value of the key {} is missing in the database", Damage.keyForLog(record));
    return new KittenException(
        ErrorCode.INTERNAL,
        "A small object is damaged, so its part of the store cannot be copied. Store or delete the object that the server's log names.");
  }

  /** Idempotent. */
  @Override
  public void close() {
    pinned.close();
  }
}
