package io.kittenfs.cluster;

import io.kittenfs.cluster.map.MapCache;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.model.cluster.Group;
import io.kittenfs.model.cluster.SlotTable;
import io.kittenfs.tasks.Scheduler;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Checks whether this node can serve keys, by reading from the leaders as a listing does. Every
 * replicated group must answer. If there are only solo groups, one answer is enough: when a solo
 * worker is down, no other node could serve its keys either. Safe for use by many threads.
 */
public final class ServingCheck {
  /** How long a result is cached, because anybody may trigger the check. */
  private static final Duration RESULT_CACHE_TIME = Duration.ofSeconds(1);

  private static final Duration TIMEOUT = Duration.ofSeconds(3);
  private static final int SOLO_GROUPS_ASKED = 3;

  private final KnownCluster cluster;
  private final Supplier<PageSource> pages;
  private final Scheduler scheduler;

  // Guarded by this.
  private CompletableFuture<Optional<String>> latestCheck;
  private long latestStartNanos;

  ServingCheck(KnownCluster cluster, Supplier<PageSource> pages, Scheduler scheduler) {
    this.cluster = cluster;
    this.pages = pages;
    this.scheduler = scheduler;
  }

  /**
   * Returns if this node can serve keys.
   *
   * @throws KittenException UNAVAILABLE with the reason, after three seconds at most
   */
  public void requireServing() {
    CompletableFuture<Optional<String>> check = recentCheck();
    Optional<String> problem =
        scheduler.awaitUninterruptibly(check, TIMEOUT)
            ? check.join()
            : Optional.of("This server gets no answer from the disks of some objects.");
    if (problem.isPresent()) {
      throw new KittenException(
          ErrorCode.UNAVAILABLE, problem.get() + " kittenfs status shows why.");
    }
  }

  private synchronized CompletableFuture<Optional<String>> recentCheck() {
    long now = scheduler.nanoTime();
    if (latestCheck == null
        || (latestCheck.isDone() && now - latestStartNanos >= RESULT_CACHE_TIME.toNanos())) {
      latestStartNanos = now;
      latestCheck =
          CompletableFuture.supplyAsync(this::problem, scheduler.threads("serving-check"));
    }
    return latestCheck;
  }

  private Optional<String> problem() {
    MapCache maps = cluster.maps();
    if (IntStream.range(0, SlotTable.SLOTS).anyMatch(it -> maps.group(it) == SlotTable.NO_OWNER)) {
      return Optional.of("This server does not know the disks of some objects.");
    }
    PageSource source = pages.get();
    Map<Integer, CompletableFuture<?>> asked = new TreeMap<>();
    maps.groups().stream()
        .filter(group -> Group.soloWithId(group).isEmpty())
        .forEach(group -> asked.put(group, source.page(group, Optional.empty(), 1)));
    if (asked.isEmpty()) {
      return likelyOwners().stream().anyMatch(it -> answers(source.page(it, Optional.empty(), 1)))
          ? Optional.empty()
          : Optional.of("This server reaches no disk that has objects.");
    }
    return asked.keySet().stream()
        .filter(group -> !answers(asked.get(group)))
        .findFirst()
        .map(group -> "This server reaches no disk that answers for disk set " + group + ".");
  }

  private List<Integer> likelyOwners() {
    return cluster.maps().groups().stream()
        .sorted(
            Comparator.<Integer, Boolean>comparing(worker -> !cluster.local().contains(worker))
                .thenComparing(cluster.unreachableWorkers()::isFailing))
        .limit(SOLO_GROUPS_ASKED)
        .toList();
  }

  private boolean answers(CompletableFuture<?> page) {
    return scheduler.awaitUninterruptibly(page, TIMEOUT) && !page.isCompletedExceptionally();
  }
}
