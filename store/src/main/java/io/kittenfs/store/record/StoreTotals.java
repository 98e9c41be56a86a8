package io.kittenfs.store.record;

import io.kittenfs.model.cluster.SpaceUse;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;

/**
 * The counters of all generations of a store, added up.
 *
 * @param values the present values and the old versions, also on their way to or from another store
 * @param kept the deleted and replaced values that are kept for undo
 * @param held the held values, which stay even on a full disk
 * @param dropped the records that are being swept away
 * @param all the records of all layers, including the remembered results of writes
 */
public record StoreTotals(
    Counters values, Counters kept, Counters held, Counters dropped, Counters all) {
  /** A record takes at least this much in a table, beside its value. */
  public static final int MIN_RECORD_OVERHEAD = 128;

  public static StoreTotals of(NavigableMap<byte[], byte[]> residentRows) {
    Counters values = Counters.ZERO;
    Counters kept = Counters.ZERO;
    Counters held = Counters.ZERO;
    Counters dropped = Counters.ZERO;
    Counters all = Counters.ZERO;
    for (Map.Entry<byte[], byte[]> row : generations(residentRows).entrySet()) {
      GenerationState state = Formats.decode(row.getValue(), GenerationState::decode);
      Layer layer = Layer.of(RowKeys.generationOf(row.getKey()));
      all = all.plus(state.counters());
      if (state.status() == GenerationState.Status.DROPPED) {
        dropped = dropped.plus(state.counters());
      } else if (layer == Layer.VALUES || layer == Layer.VERSIONS) {
        values = values.plus(state.counters());
      } else if (layer == Layer.KEPT) {
        kept = kept.plus(state.counters());
      } else if (layer == Layer.HELD) {
        held = held.plus(state.counters());
      }
    }
    return new StoreTotals(values, kept, held, dropped, all);
  }

  /** The size of each slot that is not empty, without what is kept for undo. */
  public static Map<Integer, Long> bytesBySlot(NavigableMap<byte[], byte[]> residentRows) {
    Map<Integer, Long> bytes = new HashMap<>();
    for (Map.Entry<byte[], byte[]> row : generations(residentRows).entrySet()) {
      GenerationState state = Formats.decode(row.getValue(), GenerationState::decode);
      Counters counters = state.counters();
      if (counters.keys() > 0
          && state.status() != GenerationState.Status.DROPPED
          && Layer.of(RowKeys.generationOf(row.getKey())) != Layer.KEPT) {
        bytes.merge(
            RowKeys.slotOf(row.getKey()),
            counters.bytes() + counters.keys() * MIN_RECORD_OVERHEAD,
            Long::sum);
      }
    }
    return bytes;
  }

  private static Map<byte[], byte[]> generations(NavigableMap<byte[], byte[]> residentRows) {
    byte[] family = RowKeys.generations();
    return residentRows.subMap(family, new byte[] {(byte) (family[0] + 1)});
  }

  /** The least size that the records can have in the database. */
  public long minRecordBytes() {
    return all.bytes() - all.blobBytes() + all.keys() * MIN_RECORD_OVERHEAD;
  }

  /**
   * Breaks the disk space of the store down into values, values kept for undo, space that is being
   * freed, and the rest.
   *
   * @param deadBytes at most this much of the database is about to be freed
   */
  public SpaceUse spaceUse(long databaseBytes, long deadBytes) {
    long forUndo = kept.bytes() + held.bytes();
    long rest = Math.max(0, databaseBytes + all.blobBytes() - values.bytes() - forUndo);
    long reclaiming = Math.min(rest, deadBytes + dropped.bytes());
    return new SpaceUse(values.bytes(), forUndo, 0, reclaiming, rest - reclaiming);
  }
}
