package io.kittenfs.master;

import io.kittenfs.client.NodeClient;
import io.kittenfs.error.KittenException;
import io.kittenfs.master.membership.ClusterFacts;
import io.kittenfs.model.Member;
import io.kittenfs.tasks.Scheduler;
import java.time.Duration;
import java.util.concurrent.Future;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes workers fetch the master's view at once, and waits until they have it. Thread-safe. */
final class ViewPropagation {
  private static final Logger LOGGER = LoggerFactory.getLogger(ViewPropagation.class);

  /** Longer than a silent worker counts as up. */
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

  private final NodeClient client;
  private final Scheduler scheduler;

  ViewPropagation(NodeClient client, Scheduler scheduler) {
    this.client = client;
    this.scheduler = scheduler;
  }

  /**
   * Returns once all workers that are up have the view in these facts, or after the timeout. Others
   * get it with their next heartbeat.
   */
  void await(ClusterFacts facts) {
    long end = scheduler.nanoTime() + TIMEOUT.toNanos();
    for (Member worker : facts.snapshot().workers()) {
      Future<?> unused = client.requestHeartbeat(worker.address());
    }
    for (Member worker : facts.snapshot().workers()) {
      while (facts.isUp(worker.index())
          && mayCatchUp(worker, facts.snapshot().view().version(), end)) {
        scheduler.sleepUninterruptibly(POLL_INTERVAL);
      }
    }
  }

  /** Whether a worker answers in time, and with an older view. */
  private boolean mayCatchUp(Member worker, long version, long end) {
    Duration left = Duration.ofNanos(end - scheduler.nanoTime());
    try {
      return left.toMillis() > 0 && client.map(worker.address(), left).version() < version;
    } catch (KittenException e) {
      LOGGER.debug("Worker {} gets the view with a later heartbeat", worker.index(), e);
      return false;
    }
  }
}
