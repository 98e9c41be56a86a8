package io.kittenfs.simulation;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Counts what the simulated nodes do, by the name of the task that does it. */
final class CostMeter {

  /** Their answers report the state of a node, and no request waits for them. */
  private static final Set<String> REPORTS = Set.of("/heartbeat", "/local/heartbeat", "/health");

  /** The master asks workers for it until they have a change. How often it must ask is chance. */
  private static final String POLL = "/map";

  private final Supplier<String> task;
  private boolean isPolling;
  private Predicate<String> isCounted = any -> false;
  private final Multiset<Object> writes = HashMultiset.create();
  private long rows;

  /** One for each measurement, since a long poll may end during the next. */
  private AtomicInteger longestChain = new AtomicInteger();

  /**
   * What something has cost.
   *
   * @param rows read from all databases
   * @param syncs the most writes of one database. Each is a sync, or an entry of a replicated log
   * @param calls the longest chain of requests in which each began after the last had ended
   */
  record Cost(long rows, long syncs, long calls) {

    @Override
    public String toString() {
      return rows + " | " + syncs + " | " + calls;
    }
  }

  /**
   * @param task the name of the task that runs
   */
  CostMeter(Supplier<String> task) {
    this.task = task;
  }

  /** What the tasks with certain names do during some work. */
  Cost measure(Predicate<String> tasks, Runnable work) {
    isCounted = tasks;
    rows = 0;
    isPolling = false;
    longestChain = new AtomicInteger();
    writes.clear();
    work.run();
    isCounted = any -> false;
    int syncs = writes.entrySet().stream().mapToInt(Multiset.Entry::getCount).max().orElse(0);
    return new Cost(rows, syncs, longestChain.get());
  }

  void readRow() {
    rows += isCounted.test(task.get()) ? 1 : 0;
  }

  void wrote(Object database) {
    if (isCounted.test(task.get())) {
      writes.add(database);
    }
  }

  /** Notes that a request begins. Run the result when it ends. Polls in a row count once. */
  Runnable beginCall(String path) {
    if (!isCounted.test(task.get()) || REPORTS.contains(path) || (isPolling && path.equals(POLL))) {
      // The master requests heartbeats for each change, before it polls.
      isPolling &= !path.equals("/local/heartbeat");
      return () -> {};
    }
    isPolling = path.equals(POLL);
    AtomicInteger chain = longestChain;
    int position = chain.get() + 1;
    return () -> chain.accumulateAndGet(position, Math::max);
  }
}
