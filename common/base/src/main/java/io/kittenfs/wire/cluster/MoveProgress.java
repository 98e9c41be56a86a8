package io.kittenfs.wire.cluster;

import java.util.List;

/**
 * The progress of a worker's {@linkplain MoveOrder orders}. The totals of moved slots, keys and
 * bytes start at 0 with the worker's process. Immutable.
 *
 * @param moving the slots that are currently moving; empty between two attempts
 * @param movedSlots the number of slots that this worker has moved away
 * @param movedKeys the number of keys that it sent with them
 * @param movedBytes the number of bytes that it sent with them
 * @param lastError why the last attempt failed, as a message; null when it succeeded
 */
public record MoveProgress(
    List<MovingSlot> moving, long movedSlots, long movedKeys, long movedBytes, String lastError) {
  /** No slots were moved since the process started. */
  public static final MoveProgress NONE = new MoveProgress(List.of(), 0, 0, 0, null);

  /** Copies the list. */
  public MoveProgress {
    moving = moving == null ? List.of() : List.copyOf(moving);
  }

  /**
   * A slot that is moving.
   *
   * @param slot the slot
   * @param to the id of the destination group
   * @param keysSent the number of keys sent so far
   * @param bytesSent the number of bytes sent so far
   * @param bytesTotal the size of the slot when the move began
   */
  public record MovingSlot(int slot, int to, long keysSent, long bytesSent, long bytesTotal) {}
}
