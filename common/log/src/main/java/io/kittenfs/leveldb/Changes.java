package io.kittenfs.leveldb;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/**
 * The changes of one atomic write: keys with new values, and keys to delete. A later change of a
 * key replaces an earlier one. Arrays passed in and returned are shared: do not modify them. Not
 * thread-safe.
 */
public final class Changes {
  private final Map<ByteBuffer, Optional<byte[]>> rows = new HashMap<>();
  private final Map<ByteBuffer, Integer> oldValueSizes = new HashMap<>();

  /**
   * The keys in order. Null until {@link #firstChangedKeyFrom} needs them, since most writes never
   * do.
   */
  private NavigableSet<byte[]> sortedKeys;

  /** Sets the value of a key; returns its previous change, as {@link #get} does. */
  public Optional<byte[]> put(byte[] key, byte[] value) {
    return set(key, Optional.of(value));
  }

  /** Deletes a key, which need not exist; returns its previous change, as {@link #get} does. */
  public Optional<byte[]> delete(byte[] key) {
    return set(key, Optional.empty());
  }

  private Optional<byte[]> set(byte[] key, Optional<byte[]> change) {
    if (sortedKeys != null) {
      sortedKeys.add(key);
    }
    return rows.put(ByteBuffer.wrap(key), change);
  }

  /**
   * The change of a key: its new value, or empty for a deletion; null when the key has no change.
   */
  public Optional<byte[]> get(byte[] key) {
    return rows.get(ByteBuffer.wrap(key));
  }

  /** Undoes a change of a key, given what {@link #put} or {@link #delete} returned for it. */
  public void restore(byte[] key, Optional<byte[]> previousChange) {
    if (previousChange == null) {
      rows.remove(ByteBuffer.wrap(key));
      if (sortedKeys != null) {
        sortedKeys.remove(key);
      }
    } else {
      rows.put(ByteBuffer.wrap(key), previousChange);
    }
  }

  /**
   * Notes the size of the value that a key has in the database. If the key changes, this old value
   * counts towards {@link DeadBytes}.
   */
  public void noteStoredSize(byte[] key, int valueBytes) {
    oldValueSizes.put(ByteBuffer.wrap(key), valueBytes);
  }

  /** The size of the value that was noted for a key. */
  OptionalInt oldValueSize(ByteBuffer key) {
    Integer size = oldValueSizes.get(key);
    return size == null ? OptionalInt.empty() : OptionalInt.of(size);
  }

  /**
   * The first changed key at or after {@code startKey}; null if there is none, or if it lacks the
   * prefix.
   */
  public byte[] firstChangedKeyFrom(byte[] startKey, byte[] prefix) {
    if (sortedKeys == null) {
      sortedKeys = new TreeSet<>(Arrays::compareUnsigned);
      forEach((key, value) -> sortedKeys.add(key));
    }
    byte[] key = sortedKeys.ceiling(startKey);
    return key != null && Cursor.startsWith(key, prefix) ? key : null;
  }

  /** Whether there is nothing to write. */
  public boolean isEmpty() {
    return rows.isEmpty();
  }

  /** Passes on each change: the key and its new value, empty for a deletion. */
  void forEach(BiConsumer<byte[], Optional<byte[]>> change) {
    rows.forEach((key, value) -> change.accept(key.array(), value));
  }

  Map<ByteBuffer, Optional<byte[]>> rows() {
    return rows;
  }
}
