package io.kittenfs.worker;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.tasks.Scheduler;
import io.kittenfs.tasks.Signal;
import io.kittenfs.transport.CancellableCalls;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiConsumer;
import java.util.function.LongPredicate;

/**
 * Sends one file to all other members of a group at once and waits until a majority, this member
 * included, has it. Used by one thread; the uploads run on others.
 */
final class BlobFanOut {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

  private final ReplicationLimits limits;
  private final long bytes;
  private final int needed;
  private final Scheduler scheduler;
  private final Signal ended = new Signal();
  private final List<Sending> uploads = new ArrayList<>();

  /** Uploads to copies that do not count towards the majority. */
  private final List<Sending> further = new ArrayList<>();

  /**
   * @param bytes size of the file
   * @param needed how many other members must store the file to make a majority with this one
   */
  BlobFanOut(ReplicationLimits limits, long bytes, int needed, Scheduler scheduler) {
    this.scheduler = scheduler;
    this.limits = limits;
    this.bytes = bytes;
    this.needed = needed;
  }

  private enum State {
    RUNNING,
    /** The member has the file durably. */
    STORED,
    /** The member's disk is nearly full. */
    FULL,
    FAILED
  }

  /** The upload to one worker. */
  private final class Sending {
    private final CancellableCalls calls = new CancellableCalls();
    private volatile State state = State.RUNNING;
    private volatile long movedAt = scheduler.nanoTime();

    void run(BiConsumer<Runnable, CancellableCalls> call) {
      State end = State.FAILED;
      try {
        call.accept(() -> movedAt = scheduler.nanoTime(), calls);
        end = State.STORED;
      } catch (KittenException e) {
        end = e.code() == ErrorCode.DISK_FULL ? State.FULL : State.FAILED;
      } finally {
        state = end;
        ended.raise();
      }
    }
  }

  /**
   * Starts an upload.
   *
   * @param isMember false for a worker that is joining: its upload is cancelled when the wait for
   *     the members ends
   * @param call sends the file and returns when the worker has it; runs its first argument whenever
   *     bytes were sent
   */
  void start(Executor executor, boolean isMember, BiConsumer<Runnable, CancellableCalls> call) {
    Sending upload = new Sending();
    (isMember ? uploads : further).add(upload);
    try {
      executor.execute(() -> upload.run(call));
    } catch (RejectedExecutionException e) {
      // Too many files are being sent.
      upload.state = State.FAILED;
    }
  }

  /**
   * Waits for a majority and briefly for the rest, then cancels all running uploads.
   *
   * @throws KittenException as {@link io.kittenfs.store.blob.BlobPeers#replicate}
   */
  void await() {
    try {
      await(this::hasMajority);
      await(this::isRestOver);
    } catch (InterruptedException e) {
      throw new IllegalStateException("a thread of a request was interrupted", e);
    } finally {
      uploads.forEach(upload -> upload.calls.cancelAll());
      further.forEach(upload -> upload.calls.cancelAll());
    }
  }

  /** Waits for a condition, which gets the time at which the wait began. */
  private void await(LongPredicate condition) throws InterruptedException {
    long start = scheduler.nanoTime();
    while (!ended.await(scheduler, () -> condition.test(start), POLL_INTERVAL)) {
      // The limits depend on the time, so they are checked again.
    }
  }

  private boolean hasMajority(long start) {
    if (count(State.STORED) >= needed) {
      return true;
    }
    int full = count(State.FULL);
    if (full > 0 && uploads.size() - full < needed) {
      throw new KittenException(
          ErrorCode.DISK_FULL,
          "The disks of too many copies are nearly full, so no majority can store this value."
              + " Nothing was stored.");
    }
    boolean isOver =
        uploads.size() - full - count(State.FAILED) < needed
            || isOver(start, limits.deadline(bytes))
            || isOver(lastMoved(), limits.silence(bytes));
    if (isOver) {
      throw new KittenException(
          ErrorCode.UNAVAILABLE,
          "No majority of the copies confirmed this value in time. Nothing was stored; try"
              + " again.");
    }
    return false;
  }

  private boolean isRestOver(long start) {
    return count(State.RUNNING) == 0
        || isOver(start, limits.rest())
        || isOver(lastMoved(), limits.restSilence());
  }

  private int count(State state) {
    return (int) uploads.stream().filter(upload -> upload.state == state).count();
  }

  /** When bytes were last sent to a member that does not have the file yet. */
  private long lastMoved() {
    long now = scheduler.nanoTime();
    long shortest =
        uploads.stream()
            .filter(upload -> upload.state == State.RUNNING)
            .mapToLong(upload -> now - upload.movedAt)
            .min()
            .orElse(0);
    return now - shortest;
  }

  private boolean isOver(long since, Duration length) {
    return scheduler.nanoTime() - since > length.toNanos();
  }
}
