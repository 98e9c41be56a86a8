package io.kittenfs.cluster.map;

import io.kittenfs.model.cluster.NodeAddress;
import io.kittenfs.model.cluster.ThreadBudget;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.IntFunction;

/**
 * Tracks workers that do not answer. Safe for use by many threads.
 *
 * <p>A worker that has just failed may soon be back, so requests wait for it. Only a few may wait,
 * to leave threads for requests to other workers.
 *
 * <p>A worker is known to be down once the master has declared it down, or once it has failed here
 * for longer than requests wait. Requests for it are then refused at once, except for one probe a
 * second. The worker's first answer ends this state, whatever the master reports.
 */
public final class UnreachableWorkers {
  private static final Duration PROBE_INTERVAL = Duration.ofSeconds(1);

  /**
   * How long a failure counts as recent. Within this time, the master reports a worker that stays
   * down.
   */
  private static final Duration RECENT_FAILURE_WINDOW = Duration.ofSeconds(10);

  private final InstantSource clock;
  private final IntFunction<Optional<Instant>> declaredDownSince;
  private final Duration timeout;
  private final Map<Integer, FailureStreak> failuresByWorker = new ConcurrentHashMap<>();

  /**
   * The workers that the master has declared down but that have answered here since, each with the
   * time at which the master last heard from it.
   */
  private final Map<Integer, Instant> answeredDespiteMaster = new ConcurrentHashMap<>();

  private final Map<Integer, Instant> lastProbeTimes = new ConcurrentHashMap<>();
  private final Map<Integer, Semaphore> waitingPlacesByWorker = new ConcurrentHashMap<>();
  private final Semaphore totalWaitingPlaces =
      new Semaphore(ThreadBudget.THREADS_FOR_ALL_UNREACHABLE_WORKERS);

  /**
   * A worker that does not answer here.
   *
   * @param address where it was asked; another address gets a new chance
   * @param since the first failure since its last answer
   * @param last the latest failure
   */
  private record FailureStreak(NodeAddress address, Instant since, Instant last) {}

  /**
   * @param declaredDownSince when the master last heard from a worker that it has declared down;
   *     empty for others; called often
   * @param timeout the time after which a worker that keeps failing here is known to be down, and
   *     how long it stays so without another failure
   */
  public UnreachableWorkers(
      InstantSource clock, IntFunction<Optional<Instant>> declaredDownSince, Duration timeout) {
    this.clock = clock;
    this.declaredDownSince = declaredDownSince;
    this.timeout = timeout;
  }

  /** Since when a worker is known to be down; empty while it is not. */
  public Optional<Instant> downSince(int worker, NodeAddress address) {
    Optional<Instant> said = declaredDownSince.apply(worker);
    if (said.isPresent() && !said.get().equals(answeredDespiteMaster.get(worker))) {
      return said.map(since -> since.truncatedTo(ChronoUnit.SECONDS));
    }
    Instant before = clock.instant().minus(timeout);
    return Optional.ofNullable(failuresByWorker.get(worker))
        .filter(it -> it.address().equals(address))
        .filter(it -> !it.since().isAfter(before) && it.last().isAfter(before))
        .map(FailureStreak::since)
        .map(since -> since.truncatedTo(ChronoUnit.SECONDS));
  }

  /** Whether it is this caller's turn to check whether a worker is back. */
  public boolean mayProbe(int worker) {
    Instant now = clock.instant();
    Instant last = lastProbeTimes.putIfAbsent(worker, now);
    return last == null
        || (Duration.between(last, now).abs().compareTo(PROBE_INTERVAL) >= 0
            && lastProbeTimes.replace(worker, last, now));
  }

  /** Whether the last request from this node to the worker failed. */
  public boolean isFailing(int worker) {
    return failuresByWorker.containsKey(worker);
  }

  /**
   * Whether the last request from this node to the worker failed, less than ten seconds ago. Unlike
   * {@link #isFailing}, this ignores older failures, after which the worker has probably returned.
   */
  public boolean hasFailedRecently(int worker) {
    FailureStreak known = failuresByWorker.get(worker);
    return known != null && known.last().plus(RECENT_FAILURE_WINDOW).isAfter(clock.instant());
  }

  public void recordFailure(int worker, NodeAddress address) {
    Instant now = clock.instant();
    failuresByWorker.compute(
        worker,
        (index, before) ->
            before != null && before.address().equals(address)
                ? new FailureStreak(address, before.since(), now)
                : new FailureStreak(address, now, now));
  }

  public void recordAnswer(int worker) {
    failuresByWorker.remove(worker);
    declaredDownSince
        .apply(worker)
        .ifPresentOrElse(
            said -> answeredDespiteMaster.put(worker, said),
            () -> answeredDespiteMaster.remove(worker));
  }

  /**
   * Takes one of the limited places for requests that wait for a worker. Returns false if none is
   * free.
   */
  public boolean tryTakeWaitingPlace(int worker) {
    Semaphore one =
        waitingPlacesByWorker.computeIfAbsent(
            worker, index -> new Semaphore(ThreadBudget.THREADS_PER_UNREACHABLE_WORKER));
    if (!one.tryAcquire()) {
      return false;
    }
    if (!totalWaitingPlaces.tryAcquire()) {
      one.release();
      return false;
    }
    return true;
  }

  /** Releases a place that {@link #tryTakeWaitingPlace} has taken. */
  public void releaseWaitingPlace(int worker) {
    totalWaitingPlaces.release();
    waitingPlacesByWorker.get(worker).release();
  }
}
