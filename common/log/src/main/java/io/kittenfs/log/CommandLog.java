package io.kittenfs.log;

import io.kittenfs.error.KittenException;
import io.kittenfs.tasks.Scheduler;
import java.io.Closeable;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/**
 * The log of commands, through which every change of a store goes. Commands are applied one at a
 * time, and each sees the effects of all earlier ones. Thread-safe.
 */
public interface CommandLog extends Closeable {
  /**
   * Appends a command.
   *
   * @return completes with the result of the state machine once the change is as durable as this
   *     log promises. If nothing was changed, it completes exceptionally with the {@link
   *     io.kittenfs.error.Refusal} of the state machine; with {@link
   *     io.kittenfs.error.NotLeaderException} when another node leads; with UNAVAILABLE when the
   *     log is closed, has stopped, has too many commands waiting, or lost the command to another
   *     leader; or with INTERNAL when this node failed before it wrote anything. If the change may
   *     or may not be stored, it completes exceptionally with OUTCOME_UNKNOWN: writing failed or,
   *     on a replicated log, applying failed or took longer than five seconds
   */
  <R> CompletableFuture<R> submit(Command<R> command);

  /**
   * Appends a command and waits for its result.
   *
   * @throws KittenException as {@link #submit} completes
   */
  <R> R submitAndWait(Command<R> command);

  /**
   * Holds back the next write while the supplier submits its commands, so that they share that
   * write.
   *
   * @param submitCommands must not wait for anything
   */
  default <T> T submitTogether(Supplier<T> submitCommands) {
    return submitCommands.get();
  }

  /**
   * Waits for the result of a command.
   *
   * @throws KittenException as {@link #submit} completes
   */
  static <R> R await(Scheduler scheduler, CompletableFuture<R> answer) {
    try {
      return scheduler.join(answer);
    } catch (CompletionException e) {
      if (e.getCause() instanceof KittenException refusal) {
        throw refusal;
      }
      throw e;
    }
  }

  /**
   * Waits until the database has every change that any node had acknowledged when this was called.
   * Returns at once on the only copy.
   *
   * @throws io.kittenfs.error.NotLeaderException when another node leads
   * @throws KittenException UNAVAILABLE when no majority answers in time, or the log is closed
   */
  void awaitReadable();

  /**
   * Returns at once with a future that completes when the database has every change that any node
   * had acknowledged; the asynchronous form of {@link #awaitReadable}.
   *
   * @return completes when the database may be read, or exceptionally as {@link #awaitReadable}
   *     throws
   */
  CompletableFuture<Void> readable();

  /**
   * Reads the database once {@link #awaitReadable} allows it, and reads again if another leader may
   * have taken over in the meantime.
   *
   * @param readOperation may run twice
   * @throws KittenException as {@link #awaitReadable}, or when the reading throws one
   */
  default <T> T read(Supplier<T> readOperation) {
    awaitReadable();
    return readOperation.get();
  }

  /**
   * Reads the database like {@link #read} if that is allowed at once; returns empty instead of
   * waiting.
   *
   * @param readOperation may run twice
   */
  default <T> Optional<T> tryRead(Supplier<T> readOperation) {
    CompletableFuture<Void> allowed = readable();
    return allowed.isDone() && !allowed.isCompletedExceptionally()
        ? Optional.of(readOperation.get())
        : Optional.empty();
  }

  /**
   * Throws, without waiting, if {@link #submit} would fail because another node leads. Called
   * before the body of a request is read.
   *
   * @throws io.kittenfs.error.NotLeaderException when another node leads
   */
  void requireLeader();

  /** The state of this node in this log. */
  LogStatus status();

  /** Identifies the oldest write that waits for this node's disk; empty if none does. */
  OptionalLong pendingWrite();

  /** The role of this node in this log, as far as the node knows; cheap enough for each request. */
  default LogStatus.Role role() {
    return status().role();
  }

  /**
   * The number of commands that changed something and whose effects reads can see. Never falls, and
   * continues after a restart.
   */
  long commandIndex();

  /**
   * Waits until everything that reads can see by now survives a loss of power, even if this log
   * acknowledges writes earlier.
   *
   * @throws KittenException UNAVAILABLE when the log's database is closed, INTERNAL when the disk
   *     fails
   */
  void makeDurable();

  /**
   * Sets the listener that is notified whenever this node begins or stops to lead the log. On the
   * only copy, the first call comes before this returns. Call once.
   *
   * @throws KittenException when the listener throws one before this returns; a replicated log
   *     notifies it again later
   */
  void onLeadership(Leadership listener);

  /** Refuses new commands, and waits for all that were submitted. Idempotent. */
  @Override
  void close();
}
