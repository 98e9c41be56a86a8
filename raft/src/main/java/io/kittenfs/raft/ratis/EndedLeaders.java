package io.kittenfs.raft.ratis;

import io.kittenfs.model.cluster.PeerId;
import io.kittenfs.tasks.Job;
import io.kittenfs.tasks.Scheduler;
import io.kittenfs.tasks.TaskQueue;
import java.io.Closeable;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.apache.ratis.thirdparty.io.grpc.Attributes;
import org.apache.ratis.thirdparty.io.grpc.ServerTransportFilter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts an election as soon as the process of a leader has ended, instead of after the usual time
 * without a sign of the leader. A process has ended if its connections were closed and its port
 * refuses new ones; a slow or disconnected one does not refuse them. This check can be wrong: an
 * unnecessary election only interrupts writes for a moment. Thread-safe.
 */
final class EndedLeaders extends ServerTransportFilter implements Closeable {
  private static final Logger LOG = LoggerFactory.getLogger(EndedLeaders.class);

  /**
   * How often the leaders' ports are probed after a connection has closed, because a process may
   * close its connections before its port. After these polls, the usual election begins anyway.
   */
  private static final int MAX_POLLS = 20;

  private static final Duration PAUSE = Duration.ofMillis(50);
  private static final Duration CONNECT_TIMEOUT = Duration.ofMillis(200);

  private final Supplier<Collection<GroupElection>> groups;
  private final PeerPorts ports;
  private final TaskQueue queue;
  private final Job polls;
  private final AtomicInteger pollsLeft = new AtomicInteger();

  /**
   * @param groups the groups in which this node currently takes part
   */
  EndedLeaders(Supplier<Collection<GroupElection>> groups, PeerPorts ports, Scheduler scheduler) {
    this.groups = groups;
    this.ports = ports;
    this.queue = new TaskQueue(scheduler, "ended-leaders");
    this.polls = queue.newJob(PAUSE, this::poll);
    polls.start(Job.UNTIL_WOKEN);
  }

  /**
   * Starts probing the leaders' ports, because a connection from another member has closed. A
   * connection that was itself only a port probe has no attributes, and is ignored.
   */
  @Override
  public void transportTerminated(Attributes attributes) {
    if (attributes != null && pollsLeft.getAndSet(MAX_POLLS) == 0) {
      polls.wake();
    }
  }

  private Duration poll() {
    if (pollsLeft.getAndUpdate(left -> Math.max(0, left - 1)) == 0) {
      return Job.UNTIL_WOKEN;
    }
    replaceEndedLeaders();
    return PAUSE;
  }

  private void replaceEndedLeaders() {
    Collection<GroupElection> present = groups.get();
    present.stream()
        .map(GroupElection::leader)
        .flatMap(Optional::stream)
        .distinct()
        .filter(leader -> ports.probe(leader, CONNECT_TIMEOUT) == PeerPorts.Result.REFUSED)
        .forEach(leader -> replace(leader, present));
  }

  private static void replace(PeerId leader, Collection<GroupElection> groups) {
    for (GroupElection group : groups) {
      try {
        if (group.leader().equals(Optional.of(leader))) {
          group.replaceLeader(leader);
        }
      } catch (RuntimeException e) {
        // The election will begin after the usual time.
        LOG.warn("The election to replace {} could not be started.", leader, e);
      }
    }
  }

  /**
   * Stops watching for ended leaders. An attempt to start an election that is already running
   * finishes soon.
   */
  @Override
  public void close() {
    queue.stop();
  }
}
