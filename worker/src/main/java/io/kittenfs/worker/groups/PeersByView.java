package io.kittenfs.worker.groups;

import io.kittenfs.model.Member;
import io.kittenfs.model.NodeUrl;
import io.kittenfs.model.PeerId;
import io.kittenfs.raft.ratis.PeerAddresses;
import io.kittenfs.worker.registration.WorkerIdentity;
import java.net.InetSocketAddress;
import java.util.Optional;

/**
 * Finds the other members of groups in this worker's view of its cluster. A member whose address
 * changed is found at the new one; a peer ID that its worker has replaced is not found. Safe for
 * use by many threads.
 */
record PeersByView(WorkerIdentity identity) implements PeerAddresses {
  @Override
  public Optional<InetSocketAddress> find(PeerId peer) {
    return identity
        .view()
        .member(peer.worker())
        .filter(member -> !member.removed())
        .flatMap(member -> address(member, peer));
  }

  private static Optional<InetSocketAddress> address(Member member, PeerId peer) {
    return member
        .voting()
        .filter(vote -> vote.peer().equals(peer))
        .map(vote -> new InetSocketAddress(NodeUrl.parse(member.url()).host(), vote.port()));
  }
}
