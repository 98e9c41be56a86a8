package io.kittenfs.store.record;

import com.google.common.primitives.Longs;
import io.kittenfs.error.NotOwnerException;
import io.kittenfs.error.SlotFrozenException;
import io.kittenfs.model.BucketName;
import io.kittenfs.model.InternalKeys;
import io.kittenfs.model.Key;
import io.kittenfs.model.KeyHash;
import io.kittenfs.model.bucket.LockRule;
import io.kittenfs.model.bucket.Quota;
import io.kittenfs.model.bucket.Usage;
import io.kittenfs.model.bucket.Versioning;
import io.kittenfs.model.cluster.SlotDigest;
import io.kittenfs.model.event.EventFilter;
import io.kittenfs.model.history.Gap;
import io.kittenfs.store.value.BlobValue;
import io.kittenfs.store.value.InlineValue;
import io.kittenfs.store.value.ValueRow;
import io.kittenfs.wire.cluster.SavedRegistry;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Reads the rows of a database, a cursor or a transaction. */
public final class StoreView {
  private final UnaryOperator<byte[]> rowLookup;

  /**
   * @param rowLookup returns the value of a database key, or null; this view is as thread-safe as
   *     the source
   */
  public StoreView(UnaryOperator<byte[]> rowLookup) {
    this.rowLookup = rowLookup;
  }

  /**
   * The state of a slot, in any role. A store with a format owns every slot for which it has no
   * row; a store without a format owns none.
   */
  public SlotState slot(int slot) {
    byte[] row = rowLookup.apply(RowKeys.slot(slot));
    if (row == null && rowLookup.apply(RowKeys.format()) == null) {
      return SlotState.NEVER_OWNED;
    }
    return Formats.decode(row, SlotState::decode);
  }

  /**
   * The state of a slot that can be read.
   *
   * @throws NotOwnerException when the slot is not here
   */
  public SlotState requireOwned(int slot) {
    SlotState state = slot(slot);
    if (!state.role().isOwner()) {
      throw state.notOwner(slot);
    }
    return state;
  }

  /**
   * The state of a slot that can be written.
   *
   * @throws NotOwnerException when the slot is not here
   * @throws SlotFrozenException when the slot currently refuses writes
   */
  public SlotState requireWritable(int slot) {
    SlotState state = requireOwned(slot);
    if (state.role() == SlotRole.FROZEN) {
      throw new SlotFrozenException(slot);
    }
    return state;
  }

  /**
   * The state of a slot that is being imported by this move.
   *
   * @throws io.kittenfs.error.Refusal UNKNOWN_IMPORT when this move has no import here
   */
  public SlotState requireImporting(int slot, long epoch, long moveNumber) {
    SlotState state = slot(slot);
    if (!state.hasRoleInMove(SlotRole.IMPORTING, moveNumber) || state.epoch() != epoch) {
      throw SlotState.unknownImport(slot);
    }
    return state;
  }

  /** The highest version that this store has given or taken over. */
  public LastVersion lastVersion() {
    return read(RowKeys.version(), LastVersion::decode);
  }

  public JumpState jumpState() {
    return read(RowKeys.jumpState(), JumpState::decode);
  }

  /** The registry of the masters; version 0 if it is not here. */
  public SavedRegistry registry() {
    return read(
        RowKeys.registry(),
        row ->
            row == null
                ? new SavedRegistry(0, new byte[0])
                : new SavedRegistry(
                    Longs.fromByteArray(row), Arrays.copyOfRange(row, Long.BYTES, row.length)));
  }

  /**
   * For how many recoveries of this group the feed's cursors have been invalidated; see {@link
   * RowKeys#recoveryCount}.
   */
  public long recoveryCount() {
    return read(RowKeys.recoveryCount(), row -> row == null ? 0 : Longs.fromByteArray(row));
  }

  /** How far this store is with the indexes of deleted keys and of uploads. */
  public IndexState indexState() {
    return read(RowKeys.indexState(), IndexState::decode);
  }

  /** How far this store is with the counters of its buckets. */
  public CountProgress countProgress() {
    return read(RowKeys.countProgress(), CountProgress::decode);
  }

  /** Whether a count has begun that was started for the overhead of records. */
  public boolean hasCountedOverhead() {
    return rowLookup.apply(RowKeys.overheadCountedMarker()) != null;
  }

  /** What a bucket holds here, in all generations. */
  public Usage usage(String bucket) {
    return read(RowKeys.usage(bucket), BucketRows::usage);
  }

  /** The parts that an upload has here. */
  public UploadUsage uploadUsage(String uploadId, String bucket) {
    return read(RowKeys.uploadUsage(uploadId, bucket), UploadUsage::decode);
  }

  /** The quota that writes to a bucket obey here. */
  public Quota quota(String bucket) {
    return read(RowKeys.bucketRules(bucket), BucketRows::quota);
  }

  /**
   * The versioning that applies to writes of a key in this store. The internal keys in which a
   * mirror saves its state have no versions, because the mirror can always rebuild them.
   */
  public Versioning versioning(Key key) {
    return rulesVersion() == 0 || InternalKeys.isMirrorState(key)
        ? Versioning.OFF
        : BucketName.of(key)
            .map(bucket -> read(RowKeys.bucketRules(bucket), BucketRows::versioning))
            .orElse(Versioning.OFF);
  }

  /** The lock rule that writes to a key obey here. */
  public LockRule lockRule(Key key) {
    return versioning(key) == Versioning.OFF
        ? LockRule.OFF
        : read(RowKeys.bucketRules(BucketName.of(key).orElseThrow()), BucketRows::decodeLockRule);
  }

  /** The filters for events that changes of a key obey here. */
  public List<EventFilter> eventFilters(Key key) {
    return rulesVersion() == 0
        ? List.of()
        : BucketName.of(key)
            .map(bucket -> read(RowKeys.eventFilters(bucket), EventRows::filters))
            .orElse(List.of());
  }

  /** The entry of a key in the index of former values. */
  public NameEntry formerValuesIndexEntry(int slot, Key key) {
    return nameIndexEntry(RowKeys.formerName(key.utf8())).orElseGet(() -> NameEntry.empty(slot));
  }

  /**
   * Whether a key has an entry in a layer of former values. Does not read the disk if the layer is
   * empty.
   */
  public boolean hasEntryIn(Layer layer, int slot, int generation, Key key) {
    int number = layer.generationNumber(generation);
    return generation(slot, number).counters().keys() > 0
        && formerValuesIndexEntry(slot, key).isIn(number);
  }

  /** The digest of a generation, by which a move compares its two copies. */
  public SlotDigest digest(int slot, int generation) {
    SlotDigest present = generation(slot, generation).counters().digest();
    return present.withHistory(
        Layer.WITH_FORMER_VALUES.stream()
            .map(layer ->
                generation(slot, layer.generationNumber(generation)).counters().digest().digest())
            .collect(Collectors.joining(" ")));
  }

  /** The version of the bucket rules that writes obey here; 0 if there never were any. */
  public long rulesVersion() {
    return read(RowKeys.rulesVersion(), row -> row == null ? 0 : Longs.fromByteArray(row));
  }

  /** How complete the histories of this store are; empty until it records gaps. */
  public Optional<GapState> gapState() {
    return read(RowKeys.gapState(), GapState::decode);
  }

  /** The history gaps of the top-level folder that contains a prefix. */
  public List<Gap> gaps(String prefix) {
    return read(RowKeys.gaps(GapRows.folderOf(prefix)), GapRows::decode);
  }

  /**
   * The periods whose changes may have been lost when a group was recovered; see {@link
   * io.kittenfs.model.bucket.StoreGaps#ofRecoveries}.
   */
  public List<Gap> gapsOfRecoveries() {
    return read(RowKeys.gapsOfRecoveries(), GapRows::decode);
  }

  /** Whether all keys with a prefix are in a bucket with versions. */
  public boolean isInVersionedBucket(String prefix) {
    String folder = GapRows.folderOf(prefix);
    return !folder.isEmpty() && versioning(Key.of(folder)) != Versioning.OFF;
  }

  /** Whether this store refuses all slots. */
  public boolean isDissolved() {
    return read(RowKeys.dissolvedMarker(), Objects::nonNull);
  }

  /** The time by which keys expire; see {@link LastVersion#expiryTimeAt}. */
  public ExpiryTime expiryTime(long nowMillis) {
    return lastVersion().expiryTimeAt(nowMillis);
  }

  /** The state of a generation. One that is not stored is visible and has no records. */
  public GenerationState generation(int slot, int generation) {
    return read(RowKeys.generation(slot, generation), GenerationState::decode);
  }

  /** The counters of the slot's visible records. */
  public Counters counters(int slot) {
    return generation(slot, slot(slot).generation()).counters();
  }

  /** The counters of another layer of the slot. */
  public Counters counters(int slot, Layer layer) {
    return generation(slot, layer.generationNumber(slot(slot).generation())).counters();
  }

  /** The number of records in all layers of the slot except that of the present values. */
  public long recordsInOtherLayers(int slot) {
    return countersOfOtherLayers(slot).keys();
  }

  /** The summed counters of all layers of the slot except that of the present values. */
  public Counters countersOfOtherLayers(int slot) {
    return counters(slot, Layer.KEPT)
        .plus(counters(slot, Layer.HELD))
        .plus(counters(slot, Layer.VERSIONS))
        .plus(counters(slot, Layer.MARKS))
        .plus(counters(slot, Layer.ANSWERS))
        .plus(counters(slot, Layer.EVENTS));
  }

  /** The record of a key in a generation, even if it has expired. */
  public Optional<StoredRecord> record(int slot, int generation, KeyHash hash) {
    return read(
        RowKeys.record(slot, generation, hash),
        row -> row == null ? Optional.empty() : Optional.of(StoredRecord.decode(row)));
  }

  /**
   * The record of a key in a layer of a generation. Does not read the disk if the layer is empty.
   */
  public Optional<StoredRecord> record(Layer layer, int slot, int generation, KeyHash hash) {
    int number = layer.generationNumber(generation);
    return generation(slot, number).counters().keys() == 0
        ? Optional.empty()
        : record(slot, number, hash);
  }

  /** Empty while the store keeps every small value in its record. */
  public Optional<ValueRowTotals> valueRowTotals() {
    return read(RowKeys.valueRowTotals(), ValueRowTotals::decode);
  }

  /**
   * The bytes of a value that is in the database, unchecked. Empty for a blob, and if the row of
   * the value is missing. In a view that changes, its record may have been removed meanwhile.
   */
  public Optional<InlineValue> smallValueOf(StoredRecord record) {
    return switch (record.value()) {
      case InlineValue inline -> Optional.of(inline);
      case ValueRow row ->
          Optional.ofNullable(rowLookup.apply(RowKeys.valueRow(row.number())))
              .map(bytes -> new InlineValue(bytes, 0, bytes.length, row.digest()));
      case BlobValue _ -> Optional.empty();
    };
  }

  /** An entry of one of the name indexes. */
  public Optional<NameEntry> nameIndexEntry(byte[] databaseKey) {
    return read(
        databaseKey, row -> row == null ? Optional.empty() : Optional.of(NameEntry.decode(row)));
  }

  private <T> T read(byte[] key, Function<byte[], T> decoder) {
    return Formats.decode(rowLookup.apply(key), decoder);
  }
}
