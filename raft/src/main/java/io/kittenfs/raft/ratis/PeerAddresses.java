package io.kittenfs.raft.ratis;

import io.kittenfs.model.cluster.PeerId;
import java.net.InetSocketAddress;
import java.util.Optional;

/**
 * Finds the current addresses of the members of groups. Called by network threads, several times a
 * second while a member is unreachable, so it must return at once.
 */
@FunctionalInterface
public interface PeerAddresses {
  /** The address of this peer, with a resolved host; empty while it is unknown. */
  Optional<InetSocketAddress> find(PeerId peer);
}
