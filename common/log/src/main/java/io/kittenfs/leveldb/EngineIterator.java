package io.kittenfs.leveldb;

import java.io.Closeable;
import java.util.Map;

/**
 * A view of a database in key order. Used by one thread at a time. Its methods throw a
 * RuntimeException when the database fails.
 */
public interface EngineIterator extends Closeable {
  /** Moves to just before the first key that is equal to or greater than this one. */
  void seek(byte[] key);

  /** The next entry, or null after the last one. Its arrays are shared: do not modify them. */
  Map.Entry<byte[], byte[]> next();

  /**
   * The entry that {@link #next} would return, or null, without moving past it. Moving on could
   * mean skipping all older values of its key that LevelDB still has.
   */
  Map.Entry<byte[], byte[]> peek();

  @Override
  void close();
}
