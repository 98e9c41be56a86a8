package io.kittenfs.raft;

import io.kittenfs.model.cluster.Group;
import io.kittenfs.model.cluster.PeerId;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.UUID;

/**
 * This process as a member of replicated groups, with one port and one directory for all of them.
 * Each group is opened and closed separately. Thread-safe.
 */
public interface ConsensusNode extends Closeable {
  /** The port on which the other members reach this one. */
  int port();

  /**
   * Creates this node's member of a group to which it belongs, or will belong. The member is not
   * started yet.
   *
   * @param group the last members that this node knows, which are valid until the log has others.
   *     If this node is not among them, it has no vote until the group has agreed to add it
   * @param mayCreateLog whether the group or this member is new, so that its log may be missing. An
   *     existing log is continued. All members of a new group must begin with the same members
   * @param onBecomingLeader called whenever this node begins to lead the group; returns soon
   */
  Consensus group(Group group, boolean mayCreateLog, Runnable onBecomingLeader);

  /**
   * Removes the log of a group in which this node takes no part, so that it can begin there again.
   * Its vote is kept, because it must not vote differently later.
   *
   * @throws IOException when the disk fails
   */
  void removeLog(UUID group) throws IOException;

  /**
   * Lets this node vote, from this term on, in a group in which it has never voted.
   *
   * @throws IOException when the disk fails
   */
  void beginVoting(UUID group, long term) throws IOException;

  /** The directory with the log of a group and this node's vote in it. */
  Path directoryOf(UUID group);

  /**
   * Registers these peers, so that this node can connect to them. Call this before an entry of a
   * log names them as members.
   */
  void registerPeers(Collection<PeerId> peers);

  /**
   * Tries a new connection to the port of a peer. Returns at once.
   *
   * @param onConnected called by any thread if that succeeds; returns soon
   */
  void probe(PeerId peer, Runnable onConnected);

  /** Closes all groups and the port. Idempotent. */
  @Override
  void close() throws IOException;
}
