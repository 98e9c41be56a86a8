package io.kittenfs.master.node;

import io.kittenfs.http.settings.ImportState;
import io.kittenfs.master.events.EventHistory;
import io.kittenfs.master.events.ProblemEvents;
import io.kittenfs.master.events.StatsHistory;
import io.kittenfs.master.health.BackupReports;
import io.kittenfs.master.health.BucketWatch;
import io.kittenfs.master.health.ProblemList;
import io.kittenfs.model.cluster.FoundProblem;
import io.kittenfs.model.cluster.ProblemType;
import io.kittenfs.tasks.Mutex;
import io.kittenfs.tasks.Scheduler;
import io.kittenfs.tasks.TaskQueue;
import java.io.Closeable;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Builds the list of the cluster's problems, on each request and once a second. The HTTP routes,
 * the metric and the events all get their list from this class. Thread-safe.
 */
public final class ProblemWatch implements Closeable {
  private static final Duration INTERVAL = Duration.ofSeconds(1);

  /**
   * How often the usage of buckets is refreshed in the background. The interval is long because
   * each refresh calls every group.
   */
  private static final Duration USAGE_INTERVAL = Duration.ofMinutes(1);

  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(1);

  private final MasterNode node;
  private final StatsHistory traffic;
  private final BucketWatch buckets;
  private final Supplier<List<FoundProblem>> webhookProblems;
  private final ImportState importing;
  private final BackupReports backups;
  private final TaskQueue queue;

  /**
   * Held while a list is built and reported, so that the lists are turned into events in the order
   * in which they were built.
   */
  private final Mutex assemblyLock;

  // Guarded by assembling.
  private final ProblemEvents events;
  private ProblemList lastProblems = ProblemList.PROBLEMS_OF_CLOSED_STORE;

  /**
   * @param webhookProblems the problems of webhooks, while this master acts; must not wait
   */
  public ProblemWatch(
      MasterNode node,
      BucketWatch buckets,
      Supplier<List<FoundProblem>> webhookProblems,
      ImportState importing,
      BackupReports backups,
      EventHistory history,
      StatsHistory traffic,
      Scheduler scheduler) {
    this.node = node;
    this.traffic = traffic;
    this.buckets = buckets;
    this.webhookProblems = webhookProblems;
    this.importing = importing;
    this.backups = backups;
    this.events = new ProblemEvents(history, scheduler::nanoTime);
    this.assemblyLock = new Mutex(scheduler);
    this.queue = new TaskQueue(scheduler, "problems");
  }

  /** Starts the periodic background checks for problems. */
  public void start() {
    queue.runEvery(
        INTERVAL,
        () -> {
          if (answersRequests()) {
            var _ = currentProblems();
          }
        });
    queue.runEvery(
        USAGE_INTERVAL,
        () -> {
          if (answersRequests()) {
            buckets.refreshQuotas(any -> true);
          }
        });
  }

  /**
   * Whether this master answers requests itself. A standby gets no heartbeats and forwards
   * requests; a master whose store is closed forwards none.
   */
  private boolean answersRequests() {
    return node.withStoreIfOpen(store -> store.election().role().answersItself()).orElse(true);
  }

  /** All problems, with the usage of buckets that was read last. */
  public ProblemList currentProblems() {
    return assemblyLock.call(() -> {
      lastProblems =
          node.withStoreIfOpen(this::assemble).orElse(ProblemList.PROBLEMS_OF_CLOSED_STORE);
      events.observe(lastProblems);
      return lastProblems;
    });
  }

  /**
   * The problems that a reader may see. May wait some seconds for the usage of buckets.
   *
   * @param mayRead whether the reader may read all keys with a prefix
   */
  public ProblemList visibleTo(Predicate<String> mayRead) {
    buckets.refreshQuotas(mayRead);
    return currentProblems().visibleTo(mayRead);
  }

  private ProblemList assemble(MasterStore store) {
    ProblemList.Builder list = new ProblemList.Builder();
    store.addProblems(list, lastProblems);
    buckets.addProblems(list);
    if (store.election().isActing()) {
      webhookProblems.get().forEach(list::add);
      backups.problems().forEach(problem -> list.add(problem.forReadersOf("")));
      addOverload(list);
    } else {
      BackupReports.PROBLEM_TYPES.forEach(list::markUnchecked);
      list.markUnchecked(ProblemType.OVERLOADED);
      list.markUnchecked(ProblemType.EVENTS_STUCK);
      list.markUnchecked(ProblemType.EVENTS_LOST);
    }
    Stream.concat(importing.problem().stream(), importing.advice().stream())
        .forEach(problem -> list.add(problem.forReadersOf("")));
    return list.build();
  }

  private void addOverload(ProblemList.Builder list) {
    long refusals = traffic.lastingOverloads();
    if (refusals > 0) {
      list.add(
          new FoundProblem(
              ProblemType.OVERLOADED,
              FoundProblem.NO_SUBJECT,
              "The store keeps refusing requests because too many arrive at once: %d in the last minute."
                  .formatted(refusals),
              "Let clients send fewer at a time, or give the servers more memory and processors."));
    }
  }

  @Override
  public void close() {
    queue.close(CLOSE_TIMEOUT);
  }
}
