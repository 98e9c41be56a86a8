package io.kittenfs.log;

import io.kittenfs.leveldb.Changes;
import io.kittenfs.leveldb.Cursor;
import io.kittenfs.leveldb.Database;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.function.BiPredicate;

/**
 * The changes of one batch, kept in memory until they are written. The changes of a refused command
 * can be rolled back without affecting the others of the batch. Not thread-safe.
 */
final class PendingWrites implements Transaction {
  private final Database database;
  private final Changes changes = new Changes();
  private final Deque<Undo> undos = new ArrayDeque<>();
  private long index;

  private record Undo(byte[] key, Optional<byte[]> before) {}

  /** Creates an empty batch over this database. */
  PendingWrites(Database database) {
    this.database = database;
  }

  /** Begins the command with this number; {@link #rollback} returns to this point. */
  void begin(long commandIndex) {
    index = commandIndex;
    undos.clear();
  }

  /** Whether the command that began last changed anything. */
  boolean hasChangedSinceBegin() {
    return !undos.isEmpty();
  }

  /** Undoes all changes since {@link #begin}. */
  void rollback() {
    while (!undos.isEmpty()) {
      Undo undo = undos.pop();
      changes.restore(undo.key(), undo.before());
    }
  }

  @Override
  public byte[] get(byte[] key) {
    Optional<byte[]> pending = changes.get(key);
    if (pending != null) {
      return pending.orElse(null);
    }
    byte[] stored = database.get(key);
    if (stored != null) {
      changes.noteStoredSize(key, stored.length);
    }
    return stored;
  }

  @Override
  public void scan(byte[] prefix, byte[] startKey, BiPredicate<byte[], byte[]> rowVisitor) {
    try (Cursor cursor = database.cursor()) {
      cursor.seek(startKey);
      boolean hasStored = cursor.nextWithin(prefix);
      byte[] changed = changes.firstChangedKeyFrom(startKey, prefix);
      while (hasStored || changed != null) {
        int order =
            changed == null ? -1 : hasStored ? Arrays.compareUnsigned(cursor.key(), changed) : 1;
        byte[] key = order < 0 ? cursor.key() : changed;
        Optional<byte[]> value = order < 0 ? Optional.of(cursor.value()) : changes.get(key);
        if (value.isPresent() && !rowVisitor.test(key, value.get())) {
          return;
        }
        if (order <= 0) {
          hasStored = cursor.nextWithin(prefix);
        }
        if (order >= 0) {
          // Appending a zero byte gives the smallest key after this one.
          changed = changes.firstChangedKeyFrom(Arrays.copyOf(key, key.length + 1), prefix);
        }
      }
    }
  }

  @Override
  public NavigableMap<byte[], byte[]> residentRows() {
    return database.residentRows(changes);
  }

  @Override
  public void put(byte[] key, byte[] value) {
    undos.push(new Undo(key, changes.put(key, value)));
  }

  @Override
  public void delete(byte[] key) {
    undos.push(new Undo(key, changes.delete(key)));
  }

  @Override
  public void deleteUnread(byte[] key, int valueBytes) {
    changes.noteStoredSize(key, valueBytes);
    delete(key);
  }

  @Override
  public long index() {
    return index;
  }

  /** The changes to write. */
  Changes changes() {
    return changes;
  }
}
