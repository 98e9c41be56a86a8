package io.kittenfs.master.node;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.kittenfs.access.Credential;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.master.membership.ClusterFacts;
import io.kittenfs.master.membership.MasterTimes;
import io.kittenfs.master.registry.RegistryCommand;
import io.kittenfs.master.registry.RegistrySnapshot;
import io.kittenfs.master.standby.MasterPeers;
import io.kittenfs.model.cluster.Member;
import io.kittenfs.tasks.Scheduler;
import io.kittenfs.transport.NodeClient;
import java.time.Duration;
import java.util.List;

/**
 * Makes workers and standbys fetch the master's view at once, and waits until they have it.
 * Thread-safe.
 */
public final class ViewPropagation {
  /**
   * The longest wait for the nodes to get a view. This is longer than a node that sends no
   * heartbeats still counts as up.
   */
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  /**
   * The time limit for a request to a worker that is not known to be up, for example just after a
   * takeover.
   */
  private static final Duration PROBE_DEADLINE = Duration.ofSeconds(1);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

  private final NodeClient client;
  private final Scheduler scheduler;

  public ViewPropagation(NodeClient client, Scheduler scheduler) {
    this.client = client;
    this.scheduler = scheduler;
  }

  /**
   * Applies a command to the registry, and waits until the other nodes have the new view. Otherwise
   * a node could still deny a request with a new token, and S3 clients do not retry denied
   * requests.
   */
  @CanIgnoreReturnValue
  public <R> R change(MasterNode node, RegistryCommand<R> command) {
    record ChangeResult<T>(T answer, ClusterFacts facts) {}
    awaitNewestState(node);
    if (!node.upgrade().isOpen()) {
      RegistrySnapshot now = node.withStore(store -> store.registry().snapshot());
      if (NewerSettings.areAdded(now, command.applyTo(now).state())) {
        node.upgrade().require();
      }
    }
    MasterPeers standbys = node.withStore(MasterStore::election).peers();
    List<Credential> before = node.tokens();
    ChangeResult<R> changed =
        node.withStore(
            store -> new ChangeResult<>(store.registry().change(command), store.facts()));
    AccountLog.logTokenChanges(before, changed.facts().snapshot().view().tokens());
    await(changed.facts(), standbys);
    return changed.answer();
  }

  /**
   * Returns once all nodes that answer have the view in these facts, or after the timeout. Others
   * get it with their next heartbeat.
   */
  private void await(ClusterFacts facts, MasterPeers standbys) {
    long end = scheduler.nanoTime() + TIMEOUT.toNanos();
    RegistrySnapshot now = facts.snapshot();
    standbys.askNow();
    for (Member worker : now.workers()) {
      var _ = client.requestHeartbeat(worker.address());
    }
    for (Member worker : now.workers()) {
      while (!facts.isDown(worker.index()) && mayCatchUp(worker, facts, end)) {
        scheduler.sleepUninterruptibly(POLL_INTERVAL);
      }
    }
    while (scheduler.nanoTime() - end < 0
        && standbys.livePeers().stream()
            .anyMatch(peer -> peer.report().decided() < now.lastDecisionVersion())) {
      standbys.askNow();
      scheduler.sleepUninterruptibly(POLL_INTERVAL);
    }
  }

  /**
   * Waits a few seconds if this master may still receive a newer registry state, and throws
   * UNAVAILABLE if its registry may be outdated. A change to an outdated registry would get a
   * higher version, and so replace the newer settings that the workers have.
   */
  private void awaitNewestState(MasterNode node) {
    long end = scheduler.nanoTime() + MasterTimes.DEFAULT.grace().toNanos();
    while (scheduler.nanoTime() - end < 0
        && node.withStore(store -> store.freshness().mayReceiveNewerState())) {
      scheduler.sleepUninterruptibly(POLL_INTERVAL);
    }
    node.withStore(store -> store.freshness().whyOutdated())
        .ifPresent(why -> {
          throw new KittenException(ErrorCode.UNAVAILABLE, why + " Nothing was changed.");
        });
  }

  /**
   * Whether a worker answers before the deadline and still has an older view, so that waiting for
   * it is useful.
   */
  private boolean mayCatchUp(Member worker, ClusterFacts facts, long deadlineNanos) {
    Duration left = Duration.ofNanos(deadlineNanos - scheduler.nanoTime());
    try {
      return left.toMillis() > 0
          && client
                  .map(worker.address(), facts.isUp(worker.index()) ? left : PROBE_DEADLINE)
                  .version()
              < facts.snapshot().view().version();
    } catch (KittenException e) {
      return false;
    }
  }
}
