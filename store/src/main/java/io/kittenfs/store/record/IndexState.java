package io.kittenfs.store.record;

/**
 * How far a store is with the indexes of deleted keys and of uploads. A new store has them from its
 * start. Commands change it, so it is the same in all copies.
 */
public enum IndexState {
  /** The indexes do not exist. */
  NONE,
  /** Each change keeps the indexes up to date, but older keys may be missing. */
  BUILDING,
  /** Lists can use the indexes. */
  COMPLETE;

  /** The row of a state other than {@link #NONE}. */
  public byte[] encode() {
    return new byte[] {(byte) (this == COMPLETE ? 2 : 1)};
  }

  static IndexState decode(byte[] row) {
    if (row == null) {
      return NONE;
    }
    Formats.check(row[0], (byte) 1, (byte) 2);
    return row[0] == 2 ? COMPLETE : BUILDING;
  }
}
