package io.kittenfs.leveldb;

import com.google.common.base.Preconditions;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import java.io.Closeable;
import java.util.Arrays;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.locks.Lock;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A consistent view of a database, as of the moment when the cursor was opened, read in key order.
 * Starts before the first key. Not thread-safe, but the database may be closed or replaced
 * meanwhile: the next use then throws UNAVAILABLE.
 */
public final class Cursor implements Closeable {
  private final Database database;
  private final EngineIterator iterator;
  private final Function<Byte, OptionalLong> versionByFamily;
  private Map.Entry<byte[], byte[]> entry;
  private boolean closed;
  private boolean wasClosedByDatabase;

  Cursor(Database database, EngineIterator iterator, Function<Byte, OptionalLong> versionByFamily) {
    this.versionByFamily = versionByFamily;
    this.database = database;
    this.iterator = iterator;
  }

  /**
   * Runs a step while the cursor and its database are open. The native library crashes the process
   * when a closed iterator is used.
   */
  private <T> T runWhileOpen(Supplier<T> step) {
    Lock use = database.acquireLockIfOpen();
    try {
      if (wasClosedByDatabase) {
        throw new KittenException(
            ErrorCode.UNAVAILABLE, "This disk's copy was replaced during the read. Try again.");
      }
      Preconditions.checkState(!closed, "the cursor is closed");
      try {
        return step.get();
      } catch (RuntimeException e) {
        throw Database.databaseError(e);
      }
    } finally {
      use.unlock();
    }
  }

  /** Moves to just before the first key that is equal to or greater than this one. */
  public void seek(byte[] key) {
    entry =
        runWhileOpen(() -> {
          iterator.seek(key);
          return null;
        });
  }

  /** Moves to the next key; returns false after the last one. */
  public boolean next() {
    entry = runWhileOpen(iterator::next);
    return entry != null;
  }

  /**
   * Moves to the next key if it starts with this prefix; otherwise returns false and is at no key.
   */
  public boolean nextWithin(byte[] prefix) {
    if (next() && startsWith(entry.getKey(), prefix)) {
      return true;
    }
    entry = null;
    return false;
  }

  /**
   * The value of this key in this view, or null. Afterwards the cursor is just before that key, and
   * at no key.
   */
  public byte[] get(byte[] key) {
    seek(key);
    Map.Entry<byte[], byte[]> found = runWhileOpen(iterator::peek);
    return found != null && Arrays.equals(found.getKey(), key) ? found.getValue() : null;
  }

  /** As {@link #get}, but the cursor stays at its current key. */
  public byte[] getAndStay(byte[] key) {
    Map.Entry<byte[], byte[]> current = entry;
    byte[] value = get(key);
    // Appending a zero byte gives the smallest key after this one.
    seek(Arrays.copyOf(current.getKey(), current.getKey().length + 1));
    entry = current;
    return value;
  }

  /**
   * The change counter of a family (the rows whose keys begin with this byte) that the database
   * keeps in memory. Two cursors with the same counter see the same rows of that family. Empty if
   * the rows were being changed when this cursor was opened.
   */
  public OptionalLong versionOf(byte family) {
    return versionByFamily.apply(family);
  }

  /** The current key; only after a call that found one. Shared: do not modify it. */
  public byte[] key() {
    return entry.getKey();
  }

  /** The current value; only after a call that found one. Shared: do not modify it. */
  public byte[] value() {
    return entry.getValue();
  }

  static boolean startsWith(byte[] key, byte[] prefix) {
    return key.length >= prefix.length
        && Arrays.equals(key, 0, prefix.length, prefix, 0, prefix.length);
  }

  /** Idempotent; does nothing when the database was closed first. */
  @Override
  public void close() {
    Lock use;
    try {
      use = database.acquireLockIfOpen();
    } catch (KittenException e) {
      // The database has closed this cursor, too.
      return;
    }
    try {
      if (!closed) {
        closed = true;
        database.forget(this);
        iterator.close();
      }
    } finally {
      use.unlock();
    }
  }

  /** Called by the database under its exclusive lock, when no other use of this cursor can run. */
  void forceClose() {
    if (!closed) {
      closed = true;
      wasClosedByDatabase = true;
      iterator.close();
    }
  }
}
