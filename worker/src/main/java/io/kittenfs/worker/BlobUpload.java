package io.kittenfs.worker;

import io.kittenfs.client.CancellableCalls;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;

/** The upload of one file to one member of a group. Safe for many threads. */
final class BlobUpload implements Runnable {
  /** The state of an upload. */
  enum State {
    /** The upload may still succeed. */
    RUNNING,
    /** The member has the file durably. */
    STORED,
    /** The member's disk is nearly full. */
    FULL,
    /** The upload failed for another reason. */
    FAILED
  }

  private final BiConsumer<Runnable, CancellableCalls> call;
  private final Runnable ended;
  private final CancellableCalls running = new CancellableCalls();
  private volatile State state = State.RUNNING;
  private final LongSupplier nanoTime;
  private volatile long movedAt;

  /**
   * @param call sends the file and returns when the member has it; runs its first argument whenever
   *     bytes were sent
   * @param ended called when the upload has ended
   */
  BlobUpload(BiConsumer<Runnable, CancellableCalls> call, Runnable ended, LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.movedAt = nanoTime.getAsLong();
    this.call = call;
    this.ended = ended;
  }

  @Override
  public void run() {
    State end = State.FAILED;
    try {
      call.accept(() -> movedAt = nanoTime.getAsLong(), running);
      end = State.STORED;
    } catch (KittenException e) {
      end = e.code() == ErrorCode.DISK_FULL ? State.FULL : State.FAILED;
    } finally {
      end(end);
    }
  }

  /** Marks the upload as failed because it cannot begin. */
  void refuse() {
    end(State.FAILED);
  }

  private void end(State end) {
    state = end;
    ended.run();
  }

  State state() {
    return state;
  }

  /** When bytes were last sent, by the steady clock. */
  long movedAt() {
    return movedAt;
  }

  /** Cancels the upload if it is running. */
  void cancel() {
    running.cancelAll();
  }
}
