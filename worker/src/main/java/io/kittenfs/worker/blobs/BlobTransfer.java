package io.kittenfs.worker.blobs;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.model.ValueSource;
import io.kittenfs.model.cluster.NodeAddress;
import io.kittenfs.store.blob.OutgoingBlob;
import io.kittenfs.tasks.Scheduler;
import io.kittenfs.transport.CancellableCalls;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The attempts to bring one file to one worker. The first is the cheapest that may work; if it
 * fails, the whole file follows. Thread-safe.
 */
final class BlobTransfer {
  private static final Logger LOGGER = LoggerFactory.getLogger(BlobTransfer.class);

  /** A member that reports no progress for this long may have stopped. */
  private static final long STALL_TIMEOUT_NANOS = Duration.ofSeconds(3).toNanos();

  /**
   * The pause before the next attempt, after the member has answered that another request is
   * already sending it this file.
   */
  private static final long RETRY_PAUSE_NANOS = Duration.ofSeconds(1).toNanos();

  /**
   * While the file is still being uploaded, a transfer with fewer unsent bytes than this does not
   * count as stalled, because it waits for the uploading client and not for the network.
   */
  private static final long MAX_UNSENT_BYTES_WHEN_CAUGHT_UP = 256 << 10;

  enum State {
    /** The next attempt begins as soon as it can. */
    WAITING,
    RUNNING,
    /** The transfer is suspended, to leave the network to the others unless they fail. */
    DEFERRED,
    /** The member has the file durably. */
    STORED,
    /** The member's disk is nearly full. */
    FULL,
    FAILED
  }

  private enum SendMethod {
    GROWING,
    SOURCE,
    WHOLE
  }

  private final NodeAddress member;
  private final BlobSender sender;
  private final OutgoingBlob blob;
  private final SenderLimit senderLimit;
  private final Scheduler scheduler;
  private final Runnable onChange;

  // Guarded by this.
  private State state = State.WAITING;
  private SendMethod sendMethod;
  private long nextAttemptNanos;

  /** The running attempt; null if there is none. */
  private Attempt running;

  BlobTransfer(NodeAddress member, BlobSender sender, SenderLimit senderLimit, Runnable onChange) {
    this.member = member;
    this.sender = sender;
    this.blob = sender.blob();
    this.senderLimit = senderLimit;
    this.scheduler = sender.http().scheduler();
    this.onChange = onChange;
    this.sendMethod =
        blob.source().filter(this::memberMayHave).isPresent()
            ? SendMethod.SOURCE
            : SendMethod.GROWING;
    this.nextAttemptNanos = scheduler.nanoTime();
  }

  private boolean memberMayHave(ValueSource source) {
    return !(source instanceof ValueSource.Relayed kept)
        || member.worker().equals(Optional.of(kept.worker()));
  }

  private final class Attempt implements BlobSender.Attempt {
    private final CancellableCalls calls = new CancellableCalls();

    // Guarded by the transfer.
    private long sent;
    private long movedAt = scheduler.nanoTime();

    @Override
    public NodeAddress member() {
      return member;
    }

    @Override
    public CancellableCalls calls() {
      return calls;
    }

    /**
     * Records progress of this attempt. Once all bytes are sent, the member's progress reports no
     * longer count, so that a member whose disk hangs is seen as stalled.
     */
    @Override
    public void progressed(int bytes) {
      synchronized (BlobTransfer.this) {
        if (bytes > 0 || sent < blob.writtenBytes()) {
          movedAt = scheduler.nanoTime();
        }
        sent += bytes;
      }
      onChange.run();
    }
  }

  synchronized State state() {
    return state;
  }

  /** Begins the next attempt, if one is due and can begin. */
  synchronized void startIfDue() {
    boolean isWhole = blob.content().isPresent();
    if (state != State.WAITING
        || (sendMethod != SendMethod.GROWING && !isWhole)
        || scheduler.nanoTime() - nextAttemptNanos < 0
        || !senderLimit.tryTakePermit(isWhole)) {
      return;
    }
    SendMethod chosen = sendMethod == SendMethod.GROWING && isWhole ? SendMethod.WHOLE : sendMethod;
    Attempt attempt = new Attempt();
    sendMethod = chosen;
    state = State.RUNNING;
    running = attempt;
    scheduler.threads("blob-sender").execute(() -> run(attempt, chosen));
  }

  private void run(Attempt attempt, SendMethod chosenMethod) {
    Optional<ErrorCode> failure = Optional.of(ErrorCode.INTERNAL);
    try {
      if (chosenMethod == SendMethod.SOURCE || !sender.tryLocally(attempt)) {
        switch (chosenMethod) {
          case GROWING -> sender.sendWhileBeingWritten(attempt);
          case SOURCE -> sender.sendSourceReference(attempt);
          case WHOLE -> sender.sendWhole(attempt);
        }
      }
      failure = Optional.empty();
    } catch (KittenException e) {
      LOGGER.debug("{} did not store blob {}", member, blob.id().hex(), e);
      failure = Optional.of(e.code());
    } finally {
      senderLimit.release();
      onAttemptEnded(attempt, failure);
      onChange.run();
    }
  }

  private synchronized void onAttemptEnded(Attempt attempt, Optional<ErrorCode> failure) {
    if (!attempt.equals(running)) {
      return;
    }
    running = null;
    if (failure.isEmpty()) {
      state = State.STORED;
    } else if (failure.get() == ErrorCode.DISK_FULL) {
      state = State.FULL;
    } else if (sendMethod != SendMethod.WHOLE) {
      state = State.WAITING;
      sendMethod = SendMethod.WHOLE;
    } else if (failure.get() == ErrorCode.CONFLICT) {
      state = State.WAITING;
      nextAttemptNanos = scheduler.nanoTime() + RETRY_PAUSE_NANOS;
    } else {
      state = State.FAILED;
    }
  }

  /** How many of the bytes written so far must still be sent to the member. */
  synchronized long unsentBytes() {
    if (state == State.STORED || sendMethod == SendMethod.SOURCE) {
      return 0;
    }
    return Math.max(0, blob.writtenBytes() - (running == null ? 0 : running.sent));
  }

  /** Whether the member has the file, or its transfer makes progress. */
  synchronized boolean isStoredOrProgressing() {
    boolean isGrowing = blob.content().isEmpty();
    return switch (state) {
      case STORED -> true;
      case WAITING -> sendMethod == SendMethod.SOURCE;
      case RUNNING ->
          (isGrowing && unsentBytes() < MAX_UNSENT_BYTES_WHEN_CAUGHT_UP)
              || scheduler.nanoTime() - running.movedAt < STALL_TIMEOUT_NANOS;
      default -> false;
    };
  }

  /** Ends the running attempt, and begins no other. */
  void defer() {
    Attempt attempt;
    synchronized (this) {
      attempt = running;
      running = null;
      state = state == State.RUNNING || state == State.WAITING ? State.DEFERRED : state;
    }
    if (attempt != null) {
      attempt.calls.cancelAll();
    }
  }

  /** Undoes {@link #defer}; the file is sent from its beginning. */
  synchronized void resume() {
    state = state == State.DEFERRED ? State.WAITING : state;
  }
}
