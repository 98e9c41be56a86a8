package io.kittenfs.raft.ratis;

import io.kittenfs.tasks.Scheduler;
import io.kittenfs.tasks.TaskQueue;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reconnects to silent members: to all members of a group without a leader, and to those that do
 * not respond to its leader. gRPC would wait for up to two minutes before it tries a member again
 * that was away, and would take a quarter of an hour to notice that a machine is gone. A connection
 * serves all groups, so it is kept if any group receives data over it.
 */
final class SilentPeers implements Closeable {
  private static final Logger LOG = LoggerFactory.getLogger(SilentPeers.class);
  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(2);
  private static final int SILENT_MILLIS = 5_000;

  private final RaftServer server;
  private final TaskQueue queue;

  /** The groups without a leader at the last check. Used only by the queue. */
  private final Set<RaftGroupId> leaderlessGroups = new HashSet<>();

  /** Begins to check the peers of this server. */
  SilentPeers(RaftServer server, Scheduler scheduler) {
    this.server = server;
    this.queue = new TaskQueue(scheduler, "silent-peers");
    queue.runEvery(CHECK_INTERVAL, this::reconnect);
  }

  private void reconnect() {
    try {
      Set<RaftPeerId> silent = new HashSet<>();
      Set<RaftPeerId> heard = new HashSet<>(Set.of(server.getId()));
      Set<RaftGroupId> before = Set.copyOf(leaderlessGroups);
      leaderlessGroups.clear();
      for (RaftGroupId group : server.getGroupIds()) {
        classifyPeers(server.getDivision(group), before, silent, heard);
      }
      silent.removeAll(heard);
      silent.forEach(peer -> server.getServerRpc().handleException(peer, null, true));
    } catch (IOException | RuntimeException e) {
      // Most likely a group is being closed.
      LOG.debug("Checking for silent members failed", e);
    }
  }

  private void classifyPeers(
      RaftServer.Division group,
      Set<RaftGroupId> leaderlessBefore,
      Set<RaftPeerId> silentPeers,
      Set<RaftPeerId> respondingPeers) {
    DivisionInfo info = group.getInfo();
    if (info.isLeader()) {
      for (ServerRpcProto member : info.getRoleInfoProto().getLeaderInfo().getFollowerInfoList()) {
        boolean isSilent = member.getLastRpcElapsedTimeMs() > SILENT_MILLIS;
        (isSilent ? silentPeers : respondingPeers).add(RaftPeerId.valueOf(member.getId().getId()));
      }
    } else if (info.getLeaderId() != null) {
      respondingPeers.add(info.getLeaderId());
    } else {
      RaftGroupId id = group.getGroup().getGroupId();
      leaderlessGroups.add(id);
      // Reconnect only if the previous check found no leader either, because reconnecting during
      // an election would lose votes.
      if (leaderlessBefore.contains(id)) {
        group.getRaftConf().getCurrentPeers().stream()
            .map(RaftPeer::getId)
            .forEach(silentPeers::add);
      }
    }
  }

  @Override
  public void close() {
    queue.stop();
  }
}
