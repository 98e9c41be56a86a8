package io.kittenfs.leveldb;

import java.util.Arrays;

/**
 * Estimates the size that rows would have in LevelDB's tables, to a few percent. Not thread-safe.
 */
final class TableSize {
  /** The bytes of a row beside its key and value: three lengths, and the sequence number. */
  static final int ROW_OVERHEAD = 11;

  /**
   * A key omits the prefix that it shares with the previous key, except once in this many rows of a
   * block.
   */
  private static final int RESTART_INTERVAL = 16;

  /** The trailer of a block, and its entry in the index without the key. */
  private static final int BLOCK_OVERHEAD = 30;

  private byte[] lastKey = {};
  private int rowsInBlock;
  private long bytesInBlock;
  private long bytesInEarlierBlocks;

  /** Adds the row with the next higher key. */
  void add(byte[] key, byte[] value) {
    int shared = Arrays.mismatch(lastKey, key);
    lastKey = key;
    boolean isRestart = rowsInBlock++ % RESTART_INTERVAL == 0;
    bytesInBlock +=
        ROW_OVERHEAD + key.length + value.length + (isRestart ? Integer.BYTES : -shared);
    if (bytesInBlock >= DatabaseOptions.BLOCK_BYTES) {
      bytesInEarlierBlocks += bytesInBlock + BLOCK_OVERHEAD + shared;
      bytesInBlock = 0;
      rowsInBlock = 0;
    }
  }

  long bytes() {
    return bytesInEarlierBlocks + bytesInBlock;
  }
}
