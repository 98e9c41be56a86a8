package io.kittenfs.cluster.map;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.model.bucket.PublicPrefixes;
import io.kittenfs.model.cluster.Member;
import io.kittenfs.model.cluster.NodeUrl;
import io.kittenfs.tasks.Job;
import io.kittenfs.tasks.Scheduler;
import io.kittenfs.tasks.TaskQueue;
import io.kittenfs.transport.Endpoint;
import io.kittenfs.transport.NodeHttp;
import io.kittenfs.wire.cluster.ClusterMap;
import io.kittenfs.wire.cluster.ClusterView;
import java.io.Closeable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Limits the age of the view by which a node admits tokens and serves public folders. A node that
 * is cut off would otherwise never learn that they were deleted.
 *
 * <p>The view is current while the node follows the acting master. Clients are served without a
 * master, too, so the view is also current if most workers, on most hosts, answer, and none of them
 * has a newer one. Thread-safe.
 */
public final class ViewAge implements Closeable {
  private static final Duration MAX_AGE = Duration.ofSeconds(10);
  private static final Duration INTERVAL = Duration.ofSeconds(1);
  private static final Duration DEADLINE = Duration.ofSeconds(2);

  /** The workers are asked once the view is this old, which leaves time for a second attempt. */
  private static final Duration AGE_FOR_ASKING = Duration.ofSeconds(3);

  private static final Endpoint<Void, ClusterMap> MAP =
      Endpoint.of("GET /map").returning(ClusterMap.class);

  private final Supplier<ClusterView> view;
  private final BooleanSupplier followsActingMaster;
  private final NodeHttp http;
  private final Scheduler scheduler;
  private final Job job;
  private volatile long confirmedAtNanos;

  /**
   * @param followsActingMaster whether the node has had the acting master's view in the last few
   *     seconds, or is that master; must not wait for the network or a disk
   */
  public ViewAge(Supplier<ClusterView> view, BooleanSupplier followsActingMaster, NodeHttp http) {
    this.view = view;
    this.followsActingMaster = followsActingMaster;
    this.http = http;
    this.scheduler = http.scheduler();
    this.confirmedAtNanos = scheduler.nanoTime() - MAX_AGE.toNanos();
    this.job = new TaskQueue(scheduler, "view-age").newJob(INTERVAL, this::run);
    job.start();
  }

  /** Throws UNAVAILABLE if the view may be outdated. Does not wait. */
  public void requireCurrent() {
    if (isOlderThan(MAX_AGE) && decidesAccess(view.get()) && !followsActingMaster.getAsBoolean()) {
      throw new KittenException(
          ErrorCode.UNAVAILABLE,
          "This server cannot reach enough of the store to check that its tokens and public folders"
              + " are still valid. Try again, or use another machine; the root user and the store's"
              + " secret work here.");
    }
  }

  private static boolean decidesAccess(ClusterView known) {
    return !known.tokens().isEmpty()
        || !known.settings().publicPrefixes().equals(PublicPrefixes.NONE);
  }

  private boolean isOlderThan(Duration age) {
    return scheduler.nanoTime() - confirmedAtNanos >= age.toNanos();
  }

  private Duration run() {
    long now = scheduler.nanoTime();
    if (followsActingMaster.getAsBoolean()
        || (isOlderThan(AGE_FOR_ASKING) && decidesAccess(view.get()) && isConfirmedByWorkers())) {
      confirmedAtNanos = now;
    }
    return INTERVAL;
  }

  private boolean isConfirmedByWorkers() {
    List<Member> workers =
        view.get().members().stream().filter(member -> !member.removed()).toList();
    List<CompletableFuture<ClusterMap>> answers =
        workers.stream().map(worker -> http.ask(worker.address(), MAP.with(), DEADLINE)).toList();
    List<Member> answering = new ArrayList<>();
    long newestVersion = 0;
    for (int i = 0; i < workers.size(); i++) {
      ClusterMap map = scheduler.join(answers.get(i).exceptionally(failure -> null));
      if (map != null) {
        answering.add(workers.get(i));
        newestVersion = Math.max(newestVersion, map.version());
      }
    }
    return newestVersion <= view.get().version()
        && 2 * answering.size() > workers.size()
        && 2 * hostCount(answering) > hostCount(workers);
  }

  private static long hostCount(List<Member> workers) {
    return workers.stream().map(worker -> NodeUrl.parse(worker.url()).host()).distinct().count();
  }

  @Override
  public void close() {
    job.close();
  }
}
