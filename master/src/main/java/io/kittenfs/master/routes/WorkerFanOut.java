package io.kittenfs.master.routes;

import io.kittenfs.error.KittenException;
import io.kittenfs.model.cluster.MemberState;
import io.kittenfs.model.cluster.NodeAddress;
import io.kittenfs.transport.NodeClient;
import io.kittenfs.wire.cluster.WorkerEntries;
import io.kittenfs.wire.cluster.WorkerStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Predicate;

/** Sends requests to all workers in parallel. Safe for use by many threads. */
public final class WorkerFanOut {
  private static final Duration DEADLINE = Duration.ofSeconds(2);
  private static final Duration DELETE_DEADLINE = Duration.ofSeconds(5);

  private final NodeClient client;
  private final Executor executor;

  /**
   * The result of deleting a key on all workers.
   *
   * @param deletedFrom indices of the workers that deleted the key
   * @param unreachable indices of the workers that did not answer and may still have it
   */
  record DeletionResult(List<Integer> deletedFrom, List<Integer> unreachable) {}

  /**
   * Creates a fan-out that sends its requests through {@code client}.
   *
   * @param executor runs one blocking call per task; the deadline of a call starts when it gets a
   *     thread
   */
  public WorkerFanOut(NodeClient client, Executor executor) {
    this.client = client;
    this.executor = executor;
  }

  /**
   * Every worker with its first node-local keys, by index. A worker that does not answer is listed
   * with its last known figures.
   */
  Map<Integer, WorkerEntries> entries(Collection<WorkerStatus> workers, int limit) {
    return askAll(workers, worker -> entries(worker, limit));
  }

  private WorkerEntries entries(WorkerStatus worker, int limit) {
    try {
      return WorkerEntries.of(
          worker,
          worker.state() == MemberState.DOWN
              ? Optional.empty()
              : Optional.of(client.entries(worker.address(), limit, DEADLINE)));
    } catch (KittenException e) {
      return WorkerEntries.of(worker, Optional.empty());
    }
  }

  /**
   * Deletes a node-local key on every worker that has it. Workers that are down are tried, too.
   *
   * @param mayBeHash whether the text is tried as the hash of a key when no worker has it as a key
   */
  DeletionResult delete(Collection<WorkerStatus> workers, String key, boolean mayBeHash) {
    DeletionResult byName = delete(workers, to -> client.deleteKey(to, key, DELETE_DEADLINE));
    if (!byName.deletedFrom().isEmpty() || !mayBeHash) {
      return byName;
    }
    List<WorkerStatus> reached =
        workers.stream().filter(each -> !byName.unreachable().contains(each.index())).toList();
    DeletionResult byHash = delete(reached, to -> client.deleteHash(to, key, DELETE_DEADLINE));
    List<Integer> unreachable = new ArrayList<>(byName.unreachable());
    unreachable.addAll(byHash.unreachable());
    return new DeletionResult(byHash.deletedFrom(), unreachable.stream().sorted().toList());
  }

  private enum DeleteOutcome {
    DELETED,
    ABSENT,
    UNKNOWN
  }

  private DeletionResult delete(Collection<WorkerStatus> workers, Predicate<NodeAddress> delete) {
    Map<Integer, DeleteOutcome> answers =
        askAll(
            workers,
            worker -> {
              try {
                return delete.test(worker.address()) ? DeleteOutcome.DELETED : DeleteOutcome.ABSENT;
              } catch (KittenException e) {
                return DeleteOutcome.UNKNOWN;
              }
            });
    return new DeletionResult(
        workersWithAnswer(answers, DeleteOutcome.DELETED),
        workersWithAnswer(answers, DeleteOutcome.UNKNOWN));
  }

  private static List<Integer> workersWithAnswer(
      Map<Integer, DeleteOutcome> answers, DeleteOutcome answer) {
    return answers.entrySet().stream()
        .filter(each -> each.getValue() == answer)
        .map(Map.Entry::getKey)
        .toList();
  }

  private <T> Map<Integer, T> askAll(
      Collection<WorkerStatus> workers, Function<WorkerStatus, T> ask) {
    Map<Integer, CompletableFuture<T>> asked = new LinkedHashMap<>();
    for (WorkerStatus worker : workers) {
      asked.put(worker.index(), CompletableFuture.supplyAsync(() -> ask.apply(worker), executor));
    }
    Map<Integer, T> answers = new LinkedHashMap<>();
    asked.forEach((index, answer) -> answers.put(index, client.http().scheduler().join(answer)));
    return answers;
  }
}
