package io.kittenfs.log;

import java.util.NavigableMap;
import java.util.function.BiPredicate;

/**
 * The data that a command reads and changes: the pending writes of its batch, and the database
 * under them. Arrays passed in and returned are shared: do not modify them. Not thread-safe.
 */
public interface Transaction {
  /** The value under this key, or null. */
  byte[] get(byte[] key);

  /** The rows that the database keeps in memory, as this command sees them, sorted by key. */
  NavigableMap<byte[], byte[]> residentRows();

  /**
   * Reads the rows with a prefix in the order of their keys.
   *
   * @param startKey the first key that is wanted
   * @param rowVisitor receives a key and its value, and returns whether it wants the next row; it
   *     must change no row with the prefix
   */
  void scan(byte[] prefix, byte[] startKey, BiPredicate<byte[], byte[]> rowVisitor);

  /** Sets the value of a key when the batch commits. */
  void put(byte[] key, byte[] value);

  /** Deletes a key when the batch commits; the key need not exist. */
  void delete(byte[] key);

  /**
   * Deletes a key that was not read. The size of its value tells the database how much space a
   * compaction would free.
   */
  default void deleteUnread(byte[] key, int valueBytes) {
    delete(key);
  }

  /**
   * The number that the current command gets if it changes something: one more than that of the
   * last command that did. Continues after a restart.
   */
  long index();
}
