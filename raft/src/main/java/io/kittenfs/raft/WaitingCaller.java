package io.kittenfs.raft;

import io.kittenfs.error.KittenException;
import java.util.concurrent.CompletableFuture;

/** A caller that waits for the log: for the result of a command, or until a read is allowed. */
class WaitingCaller<R> {
  final CompletableFuture<R> future = new CompletableFuture<>();

  /** When the caller has waited too long, by the clock of the log. */
  final long deadlineNanos;

  WaitingCaller(long deadlineNanos) {
    this.deadlineNanos = deadlineNanos;
  }

  /** Fails the caller, unless it already has a result. */
  final void fail(KittenException error) {
    future.completeExceptionally(error);
  }
}
