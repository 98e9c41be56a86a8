package io.kittenfs.log;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.leveldb.Database;
import io.kittenfs.tasks.Scheduler;
import io.kittenfs.tasks.TaskQueue;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The log of a store with a single copy. LevelDB's own write-ahead log stores it. One task at a
 * time applies all waiting commands as one batch, writes it with one sync and then completes the
 * callers (group commit). Their continuations run in that task, so they must not block.
 */
public final class LocalLog implements CommandLog {
  private static final Logger LOGGER = LoggerFactory.getLogger(LocalLog.class);
  private static final int MAX_BATCH_COMMANDS = 1024;
  private static final int MAX_BATCH_BYTES = 4 << 20;
  private static final int MAX_WAITING_COMMANDS = 1 << 16;
  private static final long MAX_WAITING_BYTES = 64 << 20;
  private static final Duration SYNC_INTERVAL = Duration.ofSeconds(1);

  private final Database database;
  private final BatchApplier applier;
  private final Fsync fsync;
  private final CommitObserver observer;
  private final Scheduler scheduler;
  private final TaskQueue writer;
  private final Deque<WaitingCommand<?>> waiting = new ArrayDeque<>();
  private long waitingBytes;
  private boolean closed;

  /** Whether the writer has a task that takes the waiting commands. */
  private boolean isWriting;

  /** Whether the log accepts nothing more until it is opened again; set only by the writer. */
  private volatile boolean broken;

  /** When the write of the current batch began; empty if there is none. Set only by the writer. */
  private volatile OptionalLong writingSince = OptionalLong.empty();

  /** Whether a write still awaits the periodic sync. Used only by the writer. */
  private boolean unsynced;

  private record WaitingCommand<R>(Command<R> command, int weight, CompletableFuture<R> future) {}

  /**
   * Starts a log without an observer.
   *
   * @param database must stay open as long as the log; its owner closes it afterwards
   * @param name of its writer, in the log and in thread dumps
   */
  public LocalLog(
      Database database, StateMachine machine, Fsync fsync, String name, Scheduler scheduler) {
    this(database, machine, fsync, name, scheduler, CommitObserver.NONE);
  }

  /** Starts a log that reports its batches to this observer. */
  public LocalLog(
      Database database,
      StateMachine machine,
      Fsync fsync,
      String name,
      Scheduler scheduler,
      CommitObserver observer) {
    this.database = database;
    this.applier = new BatchApplier(database, machine);
    this.fsync = fsync;
    this.observer = observer;
    this.scheduler = scheduler;
    this.writer = new TaskQueue(scheduler, name);
  }

  @Override
  public <R> CompletableFuture<R> submit(Command<R> command) {
    // The command's size is computed on the caller's thread, so that an exception from it reaches
    // the caller and not the writer.
    WaitingCommand<R> pending =
        new WaitingCommand<>(command, command.weight(), new CompletableFuture<>());
    synchronized (waiting) {
      if (closed) {
        pending.future.completeExceptionally(
            new KittenException(
                ErrorCode.UNAVAILABLE, "The store is closed. Try again when it is open."));
      } else if (hasNoRoomFor(pending)) {
        pending.future.completeExceptionally(
            new KittenException(
                ErrorCode.UNAVAILABLE,
                "Too many writes are waiting for this disk. Nothing was stored; try again later."));
      } else {
        waiting.add(pending);
        waitingBytes += pending.weight;
        writeSoon();
      }
    }
    return pending.future;
  }

  @Override
  public <R> R submitAndWait(Command<R> command) {
    return CommandLog.await(scheduler, submit(command));
  }

  @Override
  public <T> T submitTogether(Supplier<T> submitCommands) {
    synchronized (waiting) {
      return submitCommands.get();
    }
  }

  /** Whether the queue is full. An empty queue accepts a command of any size. */
  private boolean hasNoRoomFor(WaitingCommand<?> pending) {
    return waiting.size() >= MAX_WAITING_COMMANDS
        || (!waiting.isEmpty() && waitingBytes + pending.weight > MAX_WAITING_BYTES);
  }

  /** Returns at once: the only copy is never behind. */
  @Override
  public void awaitReadable() {}

  @Override
  public CompletableFuture<Void> readable() {
    return CompletableFuture.completedFuture(null);
  }

  /** Never throws: the only copy always leads. */
  @Override
  public void requireLeader() {}

  @Override
  public LogStatus status() {
    return broken ? LogStatus.FAILED : LogStatus.SINGLE_COPY;
  }

  @Override
  public OptionalLong pendingWrite() {
    return writingSince;
  }

  @Override
  public long commandIndex() {
    return applier.lastCommandIndex();
  }

  @Override
  public void makeDurable() {
    if (fsync == Fsync.ALWAYS) {
      return;
    }
    try {
      database.sync();
    } catch (IOException e) {
      throw new KittenException(
          ErrorCode.INTERNAL, "The disk failed. See the server's log for the cause.", e);
    }
  }

  /** Notifies the listener at once: the only copy always leads. */
  @Override
  public void onLeadership(Leadership listener) {
    listener.leading();
  }

  @Override
  public void close() {
    synchronized (waiting) {
      closed = true;
    }
    writer.execute(this::writeRemainingAndStop);
    writer.close();
  }

  /** Call this under the monitor of {@link #waiting}. */
  private void writeSoon() {
    if (!isWriting && !waiting.isEmpty()) {
      isWriting = true;
      writer.execute(this::writeBatch);
    }
  }

  /** Writes only one batch in each task, so that a sync that is due gets its turn. */
  private void writeBatch() {
    writingSince = OptionalLong.of(scheduler.nanoTime());
    try {
      commit(takeBatch());
    } finally {
      writingSince = OptionalLong.empty();
      synchronized (waiting) {
        isWriting = false;
        writeSoon();
      }
    }
  }

  private void writeRemainingAndStop() {
    for (List<WaitingCommand<?>> batch = takeBatch(); !batch.isEmpty(); batch = takeBatch()) {
      commit(batch);
    }
    sync();
    broken = true;
  }

  private List<WaitingCommand<?>> takeBatch() {
    synchronized (waiting) {
      List<WaitingCommand<?>> batch = new ArrayList<>(Math.min(waiting.size(), MAX_BATCH_COMMANDS));
      long bytes = 0;
      while (!waiting.isEmpty() && batch.size() < MAX_BATCH_COMMANDS) {
        bytes += waiting.peek().weight;
        if (bytes > MAX_BATCH_BYTES && !batch.isEmpty()) {
          break;
        }
        waitingBytes -= waiting.peek().weight;
        batch.add(waiting.poll());
      }
      return batch;
    }
  }

  private void commit(List<WaitingCommand<?>> batch) {
    if (broken) {
      fail(batch, brokenLogError(ErrorCode.UNAVAILABLE));
      return;
    }
    long begun = scheduler.nanoTime();
    BatchApplier.Batch applied;
    try {
      applied = applier.apply(batch.stream().map(pending -> pending.command).toList());
    } catch (KittenException e) {
      commitInHalves(batch, e);
      return;
    } catch (Throwable e) {
      // Catches errors as well, so that the callers always get a result.
      stop(batch, ErrorCode.UNAVAILABLE, "Applying a write failed", e);
      return;
    }
    try {
      write(applied);
    } catch (Throwable e) {
      stop(batch, ErrorCode.OUTCOME_UNKNOWN, "Writing failed", e);
      return;
    }
    observer.committed(batch.size(), scheduler.nanoTime() - begun);
    for (int i = 0; i < batch.size(); i++) {
      applied.outcomes().get(i).complete(batch.get(i).future);
    }
  }

  /**
   * Commits a batch of which at least one command needs an unreadable row. Nothing was written yet,
   * and no other copy has applied it, so only that command fails and the store continues. The batch
   * is split in halves, so that the others still share most of their syncs.
   */
  private void commitInHalves(List<WaitingCommand<?>> batch, KittenException failure) {
    if (batch.size() == 1) {
      fail(batch, failure);
    } else {
      int half = batch.size() / 2;
      commit(batch.subList(0, half));
      commit(batch.subList(half, batch.size()));
    }
  }

  private static void fail(List<WaitingCommand<?>> batch, KittenException failure) {
    batch.forEach(pending -> pending.future.completeExceptionally(failure));
  }

  /**
   * Stops the log. The state of the database is unknown until it is opened again; further writes
   * could be acknowledged and then dropped by the recovery.
   *
   * @param batch is failed with the code before anything is logged, because memory may have run out
   */
  private void stop(
      List<WaitingCommand<?>> batch, ErrorCode code, String failureDescription, Throwable cause) {
    broken = true;
    fail(batch, brokenLogError(code));
    LOGGER.error(
        "{}; the store refuses writes until it is opened again", failureDescription, cause);
  }

  private void write(BatchApplier.Batch applied) throws IOException {
    applier.write(applied, fsync == Fsync.ALWAYS);
    if (fsync == Fsync.INTERVAL && !unsynced && !applied.writes().isEmpty()) {
      unsynced = true;
      scheduler.after(SYNC_INTERVAL, () -> writer.execute(this::sync));
    }
  }

  private void sync() {
    if (!unsynced) {
      return;
    }
    unsynced = false;
    try {
      database.sync();
    } catch (IOException | RuntimeException e) {
      stop(List.of(), ErrorCode.UNAVAILABLE, "Syncing failed", e);
    }
  }

  private static KittenException brokenLogError(ErrorCode code) {
    return new KittenException(
        code,
        code == ErrorCode.UNAVAILABLE
            ? "The disk failed earlier; nothing was stored. Restart the server."
            : "The disk failed; this write may or may not have been stored. Restart the server.");
  }
}
