package io.kittenfs.store.database;

import java.util.Collection;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Keeps the blobs that open exports may still have to read. For each export it holds the command
 * index of the export's view. Thread-safe.
 */
public final class ExportPins {
  /** The command index before the first command. A pin at this index keeps every blob. */
  static final long ALL = 0;

  private final Collection<Long> pins = new ConcurrentLinkedQueue<>();

  /** Keeps every blob that is dropped after this index, until {@link #release}. */
  void pin(long index) {
    pins.add(index);
  }

  void release(long index) {
    pins.remove(index);
  }

  /** Whether no open export can need a blob that the command at this index dropped. */
  public boolean allowsRemovalOf(long droppedAt) {
    return pins.stream().allMatch(pin -> droppedAt <= pin);
  }
}
