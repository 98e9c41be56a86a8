package io.kittenfs.cluster;

import com.google.common.base.Throwables;
import io.kittenfs.cluster.map.MapCache;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.keys.ClusterKeys;
import io.kittenfs.keys.KeyCall;
import io.kittenfs.keys.KeyOperations;
import io.kittenfs.keys.KeyOutcome;
import io.kittenfs.keys.ReplayableBody;
import io.kittenfs.model.Key;
import io.kittenfs.tasks.Scheduler;
import io.kittenfs.tasks.ThreadShare;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Runs the calls of one {@link KeyOperations#runAll}. The leader of each group gets its calls in
 * one request, and all groups work at once. Calls for the same key run in order.
 *
 * <p>If a leader refuses a call temporarily, for example because its slot has just moved, the call
 * is sent once more, together with the other unfinished calls. If that fails too, the call runs as
 * a single operation. Calls with large values always run as single operations.
 */
final class ManyKeys {

  private static final int MAX_BATCH_ATTEMPTS = 2;

  /** How many threads one request may use. */
  private static final int PARALLELISM = 16;

  /** The most bytes of keys and values in a request to a leader, or in its answer. */
  private static final int MAX_PART_BYTES = 512 << 10;

  /**
   * The size limit, in bytes, for a call that is sent together with others. A value this small
   * needs no file.
   */
  static final int MAX_CALL_BYTES = ReplayableBody.SMALL_BYTES;

  private final KeyOperations singleKeyOperations;
  private final LeaderBatchRunner leaders;
  private final MapCache maps;
  private final Scheduler scheduler;
  private final Executor threads;

  /** Runs calls on the leader that owns the key of the first call. */
  @FunctionalInterface
  interface LeaderBatchRunner {

    /** Returns the outcomes of the calls, or throws a failure that applies to all of them. */
    List<KeyOutcome> run(List<KeyCall> calls);
  }

  /** A call and, once it is known, its outcome. */
  private static final class CallWithOutcome {

    private final KeyCall call;
    private final int bytes;
    private int wave;
    private KeyOutcome outcome;

    CallWithOutcome(KeyCall call) {
      this.call = call;
      this.bytes = KeyCallsJson.bytesOf(call);
    }
  }

  ManyKeys(
      KeyOperations singleKeyOperations,
      LeaderBatchRunner leaders,
      MapCache maps,
      Scheduler scheduler,
      Executor threads) {
    this.singleKeyOperations = singleKeyOperations;
    this.leaders = leaders;
    this.maps = maps;
    this.scheduler = scheduler;
    this.threads = new ThreadShare(threads, PARALLELISM);
  }

  List<KeyOutcome> run(List<? extends KeyCall> calls) {
    List<CallWithOutcome> tasks = calls.stream().map(CallWithOutcome::new).toList();
    // Calls run in waves, one wave after the other, to keep the order for each key: the first wave
    // has the first call of every key, the second wave the second call, and so on.
    Map<Key, CallWithOutcome> last = new HashMap<>();
    Map<Integer, List<CallWithOutcome>> waves = new TreeMap<>();
    for (CallWithOutcome task : tasks) {
      CallWithOutcome before = last.put(task.call.key(), task);
      if (before != null) {
        task.wave = before.wave + (removesById(before.call) && removesById(task.call) ? 0 : 1);
      }
      waves.computeIfAbsent(task.wave, first -> new ArrayList<>()).add(task);
    }
    waves.values().forEach(this::runWave);
    return tasks.stream().map(task -> task.outcome).toList();
  }

  /**
   * Whether a call removes a version by its id. Such calls for one key are independent of each
   * other, so they may run at the same time.
   */
  private static boolean removesById(KeyCall call) {
    return call instanceof KeyCall.Delete delete && !delete.removal().version().isNull();
  }

  private void runWave(List<CallWithOutcome> wave) {
    for (int round = 0; round < MAX_BATCH_ATTEMPTS; round++) {
      Map<Integer, List<CallWithOutcome>> byGroup = new TreeMap<>();
      for (CallWithOutcome task : wave) {
        if (task.outcome == null && task.bytes <= MAX_CALL_BYTES) {
          byGroup
              .computeIfAbsent(maps.group(task.call.key().slot()), first -> new ArrayList<>())
              .add(task);
        }
      }
      runInParallel(List.copyOf(byGroup.values()), this::runInParts);
    }
    runInParallel(
        wave.stream().filter(task -> task.outcome == null).toList(),
        task -> task.outcome = KeyOutcome.attempt(() -> task.call.runOn(singleKeyOperations)));
  }

  private void runInParts(List<CallWithOutcome> tasksOfGroup) {
    int start = 0;
    long bytes = 0;
    for (int end = 0; end < tasksOfGroup.size(); end++) {
      bytes += tasksOfGroup.get(end).bytes;
      if (bytes > MAX_PART_BYTES || end - start == ClusterKeys.KEYS_PER_BATCH) {
        runPart(tasksOfGroup.subList(start, end));
        start = end;
        bytes = tasksOfGroup.get(end).bytes;
      }
    }
    runPart(tasksOfGroup.subList(start, tasksOfGroup.size()));
  }

  private void runPart(List<CallWithOutcome> part) {
    try {
      List<KeyOutcome> outcomes = leaders.run(part.stream().map(task -> task.call).toList());
      for (int i = 0; i < part.size(); i++) {
        part.get(i).outcome = outcomes.get(i).isTemporaryRefusal() ? null : outcomes.get(i);
      }
    } catch (KittenException e) {
      for (CallWithOutcome task : part) {
        // A read whose answer is lost can be repeated.
        boolean isLostRead =
            task.call instanceof KeyCall.Read && e.code() == ErrorCode.OUTCOME_UNKNOWN;
        task.outcome = isLostRead ? null : new KeyOutcome.Failed(e);
      }
    }
  }

  /** Runs the work for each element, and waits for all. */
  private <T> void runInParallel(List<T> elements, Consumer<T> work) {
    if (elements.size() <= 1) {
      elements.forEach(work);
      return;
    }
    try {
      scheduler.join(
          CompletableFuture.allOf(
              elements.stream()
                  .map(each -> CompletableFuture.runAsync(() -> work.accept(each), threads))
                  .toArray(CompletableFuture<?>[]::new)));
    } catch (CompletionException e) {
      Throwables.throwIfUnchecked(e.getCause());
      throw e;
    }
  }
}
