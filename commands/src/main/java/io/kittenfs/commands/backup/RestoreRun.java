package io.kittenfs.commands.backup;

import com.google.common.collect.ConcurrentHashMultiset;
import com.google.common.collect.Multiset;
import io.kittenfs.commands.BoundedPool;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.FailureLog;
import io.kittenfs.commands.backup.RestoreTarget.Outcome;
import io.kittenfs.model.history.GivenVersion;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;

/** Reads the values of backups, and stores several at a time. Used by one thread. */
final class RestoreRun {
  private static final int PARALLELISM = 8;

  /** Stores a value. */
  interface StoreAction {
    Outcome apply(SavedValue value) throws IOException;
  }

  /** A key, and whether all its versions that were begun so far have been stored. */
  private record PendingVersions(String key, CompletableFuture<Boolean> areStored) {
    static final PendingVersions NONE =
        new PendingVersions("", CompletableFuture.completedFuture(true));

    /**
     * Wraps a step so that it first waits until the newer versions of this key are stored, if its
     * value must be stored after them. The step fails if one of them has failed.
     */
    StoreAction before(StoreAction step) {
      return value -> {
        if (value.mustWaitForNewerVersions() && !areStored.join()) {
          throw new CommandFailure("a newer version must be restored first. Repeat this.");
        }
        return step.apply(value);
      };
    }
  }

  private final Chain chain;
  private final FailureLog failures;
  private final Runnable onValueDone;

  /**
   * @param onValueDone runs after each value, on any thread
   */
  RestoreRun(Chain chain, FailureLog failures, Runnable onValueDone) {
    this.onValueDone = onValueDone;
    this.chain = chain;
    this.failures = failures;
  }

  static String name(KeyLine line, Section part) {
    boolean isHeld = part == Section.HELD || line.is(GivenVersion.Kind.HELD);
    return (isHeld
            ? "The held version of kv:"
            : part == Section.HISTORY ? "Version " + line.id() + " of kv:" : "kv:")
        + line.key().text();
  }

  static CommandFailure notInBackupFailure() {
    return new CommandFailure(
        "the backup could not read it. Restore an earlier one with --missing.");
  }

  /**
   * Applies a step, on several threads, to each value in one section of the backup whose line
   * matches {@code filter}. Returns how often each outcome occurred for the objects that count.
   */
  Multiset<Outcome> forEach(Section part, Predicate<KeyLine> filter, StoreAction step)
      throws IOException {
    Multiset<Outcome> outcomes = ConcurrentHashMultiset.create();
    AtomicReference<PendingVersions> last = new AtomicReference<>(PendingVersions.NONE);
    try (BoundedPool threads = new BoundedPool(PARALLELISM, 2 * PARALLELISM)) {
      chain.visit(
          part,
          (line, source) -> {
            if (!filter.test(line)) {
              return !failures.isStopped();
            }
            try {
              SavedValue value =
                  line.is(GivenVersion.Kind.MARKER)
                      ? SavedValue.deleteMarker(line)
                      : source.orElseThrow(RestoreRun::notInBackupFailure).read(line);

              PendingVersions newer =
                  last.get().key().equals(value.key()) ? last.get() : PendingVersions.NONE;
              CompletableFuture<Boolean> isStored =
                  CompletableFuture.supplyAsync(
                      () -> store(name(line, part), value, newer.before(step), outcomes),
                      threads.withWeight(1));
              last.set(
                  new PendingVersions(
                      value.key(), newer.areStored().thenCombine(isStored, Boolean::logicalAnd)));
            } catch (CommandFailure e) {
              failures.add(name(line, part), e);
            }
            return !failures.isStopped();
          });
    }
    return outcomes;
  }

  private boolean store(
      String name, SavedValue value, StoreAction step, Multiset<Outcome> outcomes) {
    try (value) {
      if (!failures.isStopped()) {
        Outcome outcome = step.apply(value);
        if (!KeyLine.isCounted(value.key())) {
          return true;
        }
        outcomes.add(outcome);
        if (value.times().version().filter(it -> it.kind() == GivenVersion.Kind.MARKER).isEmpty()) {
          onValueDone.run();
        }
      }
      return true;
    } catch (IOException | RuntimeException | Error e) {
      failures.addFromTask(name, e);
      return false;
    }
  }
}
