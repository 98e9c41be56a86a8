package io.kittenfs.app.serve;

import com.google.common.base.Throwables;
import com.google.common.io.Closer;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.tasks.Scheduler;
import io.kittenfs.tasks.TaskFailures;
import io.kittenfs.worker.DataDirectory;
import io.kittenfs.worker.WorkerMachine;
import io.kittenfs.worker.WorkerServer;
import io.kittenfs.worker.WorkerSettings;
import io.kittenfs.worker.registration.WorkerIdentity;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The workers of one server. A disk that fails or hangs does not keep the others from serving. One
 * thread starts them, and any may close them.
 */
final class ServerWorkers implements Closeable {
  private static final String REMOVED =
      "Its worker was removed from the cluster, so you can take the disk out of the command.";

  /** How long the start of a worker delays the others. */
  private static final Duration SLOW_DISK = Duration.ofSeconds(10);

  private final int count;
  private final WorkerMachine machine;
  private final InstantSource clock;
  private final KittenServer.Listener listener;
  private final Runnable whenNoneIsLeft;
  private final List<WorkerServer> workers = new CopyOnWriteArrayList<>();
  private final Closer registrations = Closer.create();
  private final Closer ofWorkers = Closer.create();

  /** How many workers have failed to start, or had to stop. */
  private final AtomicInteger lost = new AtomicInteger();

  /** Guarded by this. */
  private boolean isClosed;

  /**
   * @param count how many workers the server should have
   * @param whenNoneIsLeft runs when a master has refused the last one
   */
  ServerWorkers(
      int count,
      WorkerMachine machine,
      InstantSource clock,
      KittenServer.Listener listener,
      Runnable whenNoneIsLeft) {
    this.count = count;
    this.machine = machine;
    this.clock = clock;
    this.listener = listener;
    this.whenNoneIsLeft = whenNoneIsLeft;
  }

  /** Starts these in turn. It fails only for a mistake in the command, or if none is left. */
  void start(List<WorkerSettings> some) throws IOException {
    for (WorkerSettings worker : some) {
      if (count == 1) {
        startWorker(worker);
      } else {
        startWithoutLongWait(worker);
      }
    }
  }

  private void startWithoutLongWait(WorkerSettings worker) throws IOException {
    Scheduler scheduler = machine.base().scheduler();
    CompletableFuture<Void> start =
        CompletableFuture.runAsync(() -> tryToStart(worker), scheduler.threads("start"));
    if (!scheduler.awaitUninterruptibly(start, SLOW_DISK)) {
      listener.goesOnWithout(directory(worker), "It is still opening, and joins when it is open.");
    } else if (start.isCompletedExceptionally()) {
      throwFailure(start);
    }
  }

  private static void throwFailure(CompletableFuture<Void> failed) throws IOException {
    Throwable cause = failed.handle((none, failure) -> failure.getCause()).join();
    if (cause instanceof UncheckedIOException failure) {
      throw failure.getCause();
    }
    Throwables.throwIfUnchecked(cause);
  }

  private void tryToStart(WorkerSettings worker) {
    try {
      startWorker(worker);
    } catch (IOException e) {
      if (!goesOnWithout(worker, e.toString())) {
        throw new UncheckedIOException(e);
      }
    } catch (KittenException e) {
      // A port or a directory that another process has is a mistake in the command.
      if (e.code() == ErrorCode.CONFLICT || !goesOnWithout(worker, e.getMessage())) {
        throw e;
      }
    }
  }

  private boolean goesOnWithout(WorkerSettings worker, String reason) {
    boolean hasOthers = lost.incrementAndGet() < count;
    if (hasOthers) {
      listener.goesOnWithout(directory(worker), reason);
    }
    return hasOthers;
  }

  static Path directory(WorkerSettings worker) {
    return ((DataDirectory.OneDirectory) worker.data()).path();
  }

  private void startWorker(WorkerSettings worker) throws IOException {
    CompletableFuture<String> refusal = new CompletableFuture<>();
    WorkerServer started = WorkerServer.startInServer(worker, clock, refusal::complete, machine);
    if (add(started)) {
      Future<?> unused = refusal.thenAccept(reason -> mustStop(worker, started, reason));
    } else {
      started.close();
    }
  }

  /** Returns false if the server was closed meanwhile. */
  private synchronized boolean add(WorkerServer started) {
    if (isClosed) {
      return false;
    }
    ofWorkers.register(started);
    registrations.register(started::deregister);
    return workers.add(started);
  }

  private void mustStop(WorkerSettings worker, WorkerServer refused, String reason) {
    if (!goesOnWithout(worker, WorkerIdentity.isOfRemoved(directory(worker)) ? REMOVED : reason)) {
      listener.mustStop(reason);
      whenNoneIsLeft.run();
      return;
    }
    workers.remove(refused);
    machine
        .base()
        .scheduler()
        .threads("stop")
        .execute(() -> TaskFailures.logging(() -> stop(refused)));
  }

  private static void stop(WorkerServer worker) {
    try {
      worker.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  List<WorkerServer> running() {
    return List.copyOf(workers);
  }

  /** Empty when one runs, or none will. */
  Optional<String> whyNoneRuns() {
    return workers.isEmpty() && lost.get() < count
        ? Optional.of("No disk has opened yet.")
        : Optional.empty();
  }

  /** Reports their stop to the master. A worker that opens later is closed at once. */
  void deregister() throws IOException {
    synchronized (this) {
      isClosed = true;
    }
    registrations.close();
  }

  @Override
  public void close() throws IOException {
    ofWorkers.close();
  }
}
