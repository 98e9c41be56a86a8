package io.kittenfs.worker.moves;

import com.google.common.util.concurrent.RateLimiter;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.wire.cluster.MoveProgress;
import io.kittenfs.wire.cluster.MoveProgress.MovingSlot;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntPredicate;

/**
 * Counts what moves send, limits their total copy rate, and ends them when the worker stops. Safe
 * for many threads.
 */
final class MoveMeter {
  private static final int MAX_CHUNK_BYTES = 8 << 10;

  private final RateLimiter limiter;
  private final int chunkBytes;
  private final IntPredicate mayMoveFromGroup;

  // Guarded by this.
  private final SortedMap<Integer, CopyProgress> copies = new TreeMap<>();
  private long movedSlots;
  private long movedKeys;
  private long movedBytes;
  private String lastError;

  /**
   * @param bytesPerSecond maximum rate of all copying together, at least 1
   * @param mayMoveFromGroup returns whether moves from a group, given by its id, may go on
   */
  MoveMeter(long bytesPerSecond, IntPredicate mayMoveFromGroup) {
    this.mayMoveFromGroup = mayMoveFromGroup;
    // A chunk holds at most the bytes that the rate allows in a tenth of a second, because a move
    // can be cancelled only between chunks.
    this.chunkBytes = (int) Math.max(1, Math.min(MAX_CHUNK_BYTES, bytesPerSecond / 10));
    this.limiter = RateLimiter.create((double) bytesPerSecond);
  }

  /**
   * Notes that the copying of a slot begins. {@link #arrived} or {@link #failed} must follow.
   *
   * @param sourceGroupId id of the group that owns it
   * @param destinationGroupId id of the group that it goes to
   */
  synchronized CopyProgress begin(
      int slot, int sourceGroupId, int destinationGroupId, long keys, long bytes) {
    CopyProgress copy = new CopyProgress(slot, sourceGroupId, destinationGroupId, keys, bytes);
    copies.put(slot, copy);
    return copy;
  }

  /** Notes that the move of a slot failed, maybe before it was copied. */
  synchronized void failed(int slot, String why) {
    lastError = why;
    copies.remove(slot);
  }

  /** Notes that a slot has arrived. */
  synchronized void arrived(int slot) {
    movedSlots++;
    CopyProgress copy = copies.remove(slot);
    if (copy != null) {
      movedKeys += copy.keys;
      movedBytes += copy.bytesSent;
    }
    lastError = null;
  }

  /** The progress of all moves; empty when there was none. */
  synchronized Optional<MoveProgress> progress() {
    if (copies.isEmpty() && movedSlots == 0 && lastError == null) {
      return Optional.empty();
    }
    List<MovingSlot> moving = copies.values().stream().map(CopyProgress::progress).toList();
    return Optional.of(new MoveProgress(moving, movedSlots, movedKeys, movedBytes, lastError));
  }

  /** Throws UNAVAILABLE unless moves from this group may go on. */
  void requireMovesAllowed(int sourceGroupId) {
    if (!mayMoveFromGroup.test(sourceGroupId)) {
      throw new KittenException(
          ErrorCode.UNAVAILABLE,
          "This disk's database is closing, or this disk does not answer for the disk"
              + " set any more. Moves continue when the database is open again, or from the"
              + " disk that takes over.");
    }
  }

  /** The progress of copying one slot. */
  final class CopyProgress {
    private final int slot;
    private final int sourceGroupId;
    private final int destinationGroupId;
    private final long keys;
    private final long bytesTotal;

    // Guarded by the meter.
    private long bytesSent;

    private CopyProgress(
        int slot, int sourceGroupId, int destinationGroupId, long keys, long bytesTotal) {
      this.slot = slot;
      this.sourceGroupId = sourceGroupId;
      this.destinationGroupId = destinationGroupId;
      this.keys = keys;
      this.bytesTotal = bytesTotal;
    }

    private MovingSlot progress() {
      long keysSent = bytesTotal == 0 ? 0 : Math.min(keys, keys * bytesSent / bytesTotal);
      return new MovingSlot(slot, destinationGroupId, keysSent, bytesSent, bytesTotal);
    }

    private void addSentBytes(int bytes) {
      synchronized (MoveMeter.this) {
        bytesSent += bytes;
      }
    }

    /** Counts the bytes that are written and limits their rate. */
    OutputStream throttled(OutputStream out) {
      return new MeteredOutputStream(out, this, true);
    }

    /** Counts the bytes that are written. */
    OutputStream counted(OutputStream out) {
      return new MeteredOutputStream(out, this, false);
    }
  }

  private final class MeteredOutputStream extends FilterOutputStream {
    private final CopyProgress copy;
    private final boolean throttled;

    MeteredOutputStream(OutputStream out, CopyProgress copy, boolean throttled) {
      super(out);
      this.copy = copy;
      this.throttled = throttled;
    }

    @Override
    public void write(int value) throws IOException {
      write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      for (int done = 0; done < length; done += chunkBytes) {
        int chunk = Math.min(chunkBytes, length - done);
        requireMovesAllowed(copy.sourceGroupId);
        if (throttled) {
          limiter.acquire(chunk);
        }
        out.write(bytes, offset + done, chunk);
        copy.addSentBytes(chunk);
      }
    }
  }
}
