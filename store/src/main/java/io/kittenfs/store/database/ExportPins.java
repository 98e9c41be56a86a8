package io.kittenfs.store.database;

import java.util.Collection;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Keeps the blobs that open exports may still have to read. For each export it holds the command
 * index of the export's view. Thread-safe.
 */
public final class ExportPins {
  /** The command index before the first command. A pin at this index keeps every blob. */
  static final long INDEX_PINNING_ALL_BLOBS = 0;

  private final Collection<Long> pins = new ConcurrentLinkedQueue<>();

  /** Keeps every blob that is dropped after this index, until {@link #release}. */
  void pin(long commandIndex) {
    pins.add(commandIndex);
  }

  void release(long commandIndex) {
    pins.remove(commandIndex);
  }

  /** Whether no open export can need a blob that the command at this index dropped. */
  public boolean allowsRemovalOf(long droppedAtCommandIndex) {
    return pins.stream().allMatch(pin -> droppedAtCommandIndex <= pin);
  }
}
