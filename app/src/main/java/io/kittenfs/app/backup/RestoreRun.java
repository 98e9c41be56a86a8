package io.kittenfs.app.backup;

import com.google.common.collect.ConcurrentHashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.util.concurrent.Uninterruptibles;
import io.kittenfs.app.backup.RestoreTarget.Outcome;
import io.kittenfs.app.client.CommandFailure;
import io.kittenfs.app.client.FailureLog;
import java.io.IOException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;

/** Reads the values of backups, and stores several at a time. Used by one thread. */
final class RestoreRun {
  private static final int PARALLELISM = 8;

  /** Stores a value. */
  interface Step {
    Outcome apply(SavedValue value) throws IOException;
  }

  private final Chain chain;
  private final FailureLog failures;

  /** Set by a failure that all further keys would have, too. */
  private volatile boolean isStopped;

  RestoreRun(Chain chain, FailureLog failures) {
    this.chain = chain;
    this.failures = failures;
  }

  static String name(Line line, boolean isHeld) {
    return (isHeld ? "The held value of kv:" : "kv:") + line.key().text();
  }

  static CommandFailure unsaved() {
    return new CommandFailure(
        "the backup could not read it. Restore an earlier one with --missing.");
  }

  boolean isStopped() {
    return isStopped;
  }

  /** Applies a step to all present values, or to all held ones. */
  Multiset<Outcome> forEach(boolean areHeld, Step step) throws IOException {
    Multiset<Outcome> outcomes = ConcurrentHashMultiset.create();
    ExecutorService threads = Executors.newFixedThreadPool(PARALLELISM);
    Semaphore room = new Semaphore(2 * PARALLELISM);
    try {
      chain.visit(
          areHeld,
          (line, source) -> {
            try {
              SavedValue value = source.orElseThrow(RestoreRun::unsaved).read(line);
              room.acquireUninterruptibly();
              threads.execute(
                  () -> {
                    try {
                      store(name(line, areHeld), value, step, outcomes);
                    } finally {
                      room.release();
                    }
                  });
            } catch (CommandFailure e) {
              failures.add(name(line, areHeld), e);
            }
            return !isStopped;
          });
    } finally {
      threads.shutdown();
      Uninterruptibles.awaitTerminationUninterruptibly(threads);
    }
    return outcomes;
  }

  private void store(String name, SavedValue value, Step step, Multiset<Outcome> outcomes) {
    try (value) {
      if (!isStopped) {
        outcomes.add(step.apply(value));
      }
    } catch (IOException | RuntimeException | Error e) {
      // Errors, too: the key must not be missing unnoticed.
      failures.add(name, e);
      if (e instanceof RestoreTarget.EarlierRelease || CommandFailure.of(e).concernsAllKeys()) {
        isStopped = true;
      }
    }
  }
}
