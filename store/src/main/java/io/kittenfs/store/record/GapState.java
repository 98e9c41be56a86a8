package io.kittenfs.store.record;

import io.kittenfs.model.Span;
import io.kittenfs.model.bucket.StoreGaps;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.LongUnaryOperator;

/**
 * The row that says how complete the histories of a store are. {@code founded}, {@code
 * completeFrom} and {@code undoFrom} are times in milliseconds since 1970, and are explained in
 * {@link StoreGaps}. Immutable.
 *
 * @param completeFrom {@link Span#OPEN_END_MILLIS} after a loss, until the leader has dated the
 *     loss
 * @param recoveries how many recoveries of the store's group this state reflects
 * @param newRows how many folders have got their first gap since the oldest rows of gaps were last
 *     dropped
 */
public record GapState(
    long founded, long completeFrom, long undoFrom, long recoveries, int newRows) {
  private static final byte FORMAT = 1;

  static Optional<GapState> decode(byte[] row) {
    if (row == null) {
      return Optional.empty();
    }
    ByteBuffer in = ByteBuffer.wrap(row);
    Formats.check(in.get(), FORMAT);
    return Optional.of(
        new GapState(in.getLong(), in.getLong(), in.getLong(), in.getLong(), in.getInt()));
  }

  /** The row: format(1), and then the components. */
  public byte[] encode() {
    return ByteBuffer.allocate(1 + 4 * Long.BYTES + Integer.BYTES)
        .put(FORMAT)
        .putLong(founded)
        .putLong(completeFrom)
        .putLong(undoFrom)
        .putLong(recoveries)
        .putInt(newRows)
        .array();
  }

  /** Whether data may have been lost at a time that is not recorded yet. */
  public boolean hasUndatedLoss(long recoveriesOfGroup) {
    return completeFrom == Span.OPEN_END_MILLIS || recoveriesOfGroup > recoveries;
  }

  /**
   * Combines this state with the gaps of another store: takes the earlier founding time, and the
   * later of the times from which the history is complete.
   */
  public GapState plus(StoreGaps other) {
    return new GapState(
        Math.min(founded, other.founded()),
        Math.max(completeFrom, other.completeFrom()),
        Math.max(undoFrom, other.undoFrom()),
        recoveries,
        newRows);
  }

  /** Replaces the time from which the history is complete. */
  public GapState withLoss(long completeFromMillis, long recoveriesOfGroup) {
    return new GapState(
        founded, completeFromMillis, undoFrom, Math.max(recoveries, recoveriesOfGroup), newRows);
  }

  /**
   * Returns this state with a function applied to {@code founded}, {@code completeFrom} and {@code
   * undoFrom}.
   */
  public GapState withTimes(LongUnaryOperator timeMapper) {
    return new GapState(
        timeMapper.applyAsLong(founded),
        timeMapper.applyAsLong(completeFrom),
        timeMapper.applyAsLong(undoFrom),
        recoveries,
        newRows);
  }

  /**
   * A time that the store has surely reached: when its cluster began, or else when it began to
   * record gaps.
   */
  public long surelyReachedMillis() {
    return founded > 0 || completeFrom == Span.OPEN_END_MILLIS ? founded : completeFrom;
  }

  /**
   * Returns this state with a new count of {@code newRows}, and with {@code undoFrom} raised to
   * {@code gapsDroppedUpToMillis}, the time up to which rows of gaps were dropped.
   */
  public GapState withNewRows(int newRowCount, long gapsDroppedUpToMillis) {
    return new GapState(
        founded, completeFrom, Math.max(undoFrom, gapsDroppedUpToMillis), recoveries, newRowCount);
  }
}
