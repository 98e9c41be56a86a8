package io.kittenfs.leveldb;

import com.google.common.primitives.Ints;
import org.iq80.leveldb.CompressionType;
import org.iq80.leveldb.Options;

/** The LevelDB options that both engines use. */
final class DatabaseOptions {
  private static final int BLOCK_CACHE_BYTES = 16 << 20;

  /** The memory for the write buffers of a process. */
  static final int WRITE_BUFFER_BYTES = 32 << 20;

  private static final int MIN_BUFFER_BYTES = 1 << 20;

  /**
   * The unit in which LevelDB reads from the disk and verifies checksums. Records are sorted by the
   * hash of their keys, so the next record that is requested is in another block. With values of
   * 100 bytes, blocks of 4 KiB make a list take 50 % longer, and a GET 25 %. LevelDB keeps about 30
   * bytes in memory for each block of an open table.
   */
  static final int BLOCK_BYTES = 1 << 10;

  private DatabaseOptions() {}

  /**
   * Creates the options.
   *
   * @param maxBufferBytes the largest size at which LevelDB writes its buffer to a table; it holds
   *     two buffers at most
   * @param databaseCount how many share the buffers and the cache
   */
  static Options create(int maxBufferBytes, int databaseCount) {
    // Uncompressed, so that each engine can read the files of the other.
    return new Options()
        .createIfMissing(true)
        // Without these checks, a compaction would copy a damaged block and give it a valid
        // checksum.
        .paranoidChecks(true)
        .compressionType(CompressionType.NONE)
        .writeBufferSize(
            Ints.constrainToRange(
                WRITE_BUFFER_BYTES / databaseCount, MIN_BUFFER_BYTES, maxBufferBytes))
        .blockSize(BLOCK_BYTES)
        .cacheSize(BLOCK_CACHE_BYTES / databaseCount);
  }
}
