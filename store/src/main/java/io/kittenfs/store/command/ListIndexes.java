package io.kittenfs.store.command;

import io.kittenfs.log.Transaction;
import io.kittenfs.model.Key;
import io.kittenfs.model.UploadName;
import io.kittenfs.store.record.IndexState;
import io.kittenfs.store.record.Layer;
import io.kittenfs.store.record.NameEntry;
import io.kittenfs.store.record.RowKeys;
import io.kittenfs.store.record.StoreView;
import io.kittenfs.store.record.StoredRecord;
import io.kittenfs.store.value.InlineValue;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * Updates the index of deleted keys and the index of multipart uploads when a command changes a
 * record. Each update may be repeated, and tolerates a missing row, so the same methods also build
 * the indexes of an existing store.
 *
 * <p>A key with a former value is in the index of deleted keys unless it has a present value that
 * never expires. Keys with a time to live are included in advance, because no command runs at the
 * moment at which a value expires.
 */
public record ListIndexes(Transaction txn, StoreView view) {

  /**
   * Updates both indexes for a changed record. Call it after the index of key names has been
   * updated for that record.
   */
  void changed(
      int slot, int generation, Optional<StoredRecord> before, Optional<StoredRecord> after) {
    if (view.indexState() == IndexState.NONE) {
      return;
    }
    Key key = before.or(() -> after).orElseThrow().metadata().key();
    Layer layer = Layer.of(generation);
    if (layer == Layer.VALUES) {
      before
          .flatMap(ListIndexes::uploadRow)
          .ifPresent(row -> setInIndexRow(row, slot, generation, false));
      after
          .flatMap(ListIndexes::uploadRow)
          .ifPresent(row -> setInIndexRow(row, slot, generation, true));
      if (existsWithoutExpiry(before) != existsWithoutExpiry(after)) {
        setDeleted(slot, generation, key, !existsWithoutExpiry(after));
      }
    } else if (Layer.WITH_FORMER_VALUES.contains(layer)
        && before.isPresent() != after.isPresent()) {
      boolean hasAny =
          after.isPresent()
              || (layer != Layer.KEPT && view.formerValuesIndexEntry(slot, key).isIn(generation));
      boolean isDeleted = hasAny && isDeleted(slot, generation, key);
      setInIndexRow(RowKeys.deletedName(key.utf8()), slot, generation, isDeleted);
    }
  }

  /** Adds a key to the index of deleted keys, if it has a former value and counts as deleted. */
  public void indexIfDeleted(Key key) {
    forEachGeneration(
        RowKeys.formerName(key.utf8()),
        (slot, generation) ->
            setInIndexRow(
                RowKeys.deletedName(key.utf8()),
                slot,
                generation,
                isDeleted(slot, generation, key)));
  }

  /** Adds a key to the index of uploads, if its record describes a multipart upload. */
  public void addUpload(Key key) {
    forEachGeneration(
        RowKeys.nameIndexKey(key.utf8()),
        (slot, generation) ->
            view.record(slot, generation, key.hash())
                .flatMap(ListIndexes::uploadRow)
                .ifPresent(row -> setInIndexRow(row, slot, generation, true)));
  }

  private void forEachGeneration(byte[] name, BiConsumer<Integer, Integer> slotAndGeneration) {
    view.nameIndexEntry(name)
        .ifPresent(entry ->
            Arrays.stream(entry.generations())
                .forEach(generation -> slotAndGeneration.accept(entry.slot(), generation)));
  }

  private boolean isDeleted(int slot, int formerGeneration, Key key) {
    return !existsWithoutExpiry(
        view.record(slot, Layer.generationOfPresentValues(formerGeneration), key.hash()));
  }

  private static boolean existsWithoutExpiry(Optional<StoredRecord> present) {
    return present.filter(record -> record.metadata().expires().isEmpty()).isPresent();
  }

  private void setDeleted(int slot, int valuesGeneration, Key key, boolean isDeleted) {
    for (Layer layer : Layer.WITH_FORMER_VALUES) {
      if (view.hasEntryIn(layer, slot, valuesGeneration, key)) {
        setInIndexRow(
            RowKeys.deletedName(key.utf8()),
            slot,
            layer.generationNumber(valuesGeneration),
            isDeleted);
      }
    }
  }

  private static Optional<byte[]> uploadRow(StoredRecord record) {
    Optional<String> id = UploadName.uploadIdIn(record.metadata().key());
    if (id.isEmpty() || !(record.value() instanceof InlineValue value)) {
      return Optional.empty();
    }
    String target =
        new String(value.array(), value.offset(), value.length(), StandardCharsets.UTF_8);
    return Optional.of(RowKeys.uploadName(UploadName.of(target, id.get()).key().utf8()));
  }

  /**
   * Adds a generation to the set of generations that an index row lists, or removes it. A row that
   * lists none is deleted.
   */
  private void setInIndexRow(byte[] row, int slot, int generation, boolean isListed) {
    NameEntry entry = view.nameIndexEntry(row).orElseGet(() -> NameEntry.empty(slot));
    if (entry.isIn(generation) == isListed) {
      return;
    }
    NameEntry changed =
        isListed ? entry.withRecordAddedIn(generation) : entry.withRecordRemovedFrom(generation);
    if (changed.generations().length == 0) {
      txn.delete(row);
    } else {
      txn.put(row, changed.encode());
    }
  }
}
