package io.kittenfs.raft.ratis;

import java.util.function.Predicate;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftGroupId;

/**
 * Refuses the leadership of a group if this node cannot call any other member. Ratis skips the
 * pre-vote in a transfer, so the new term would depose the leader, and the group would have none
 * for seconds.
 *
 * <p>To refuse, this filter removes the leader's last entry from the request, which makes Ratis
 * decline it. Failing the call instead could leave the transfer pending, which takes an election to
 * end; see {@link GroupServer}.
 */
final class GuardedTransfers implements RequestFilter {
  private final Predicate<RaftGroupId> reachesAMember;

  GuardedTransfers(Predicate<RaftGroupId> reachesAMember) {
    this.reachesAMember = reachesAMember;
  }

  @Override
  public Object filter(Object message) {
    return message instanceof StartLeaderElectionRequestProto request && !canLead(request)
        ? request.toBuilder().clearLeaderLastEntry().build()
        : message;
  }

  private boolean canLead(StartLeaderElectionRequestProto request) {
    return reachesAMember.test(
        RaftGroupId.valueOf(request.getServerRequest().getRaftGroupId().getId()));
  }
}
