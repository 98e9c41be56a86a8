package io.kittenfs.raft.ratis;

import java.util.function.Predicate;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;

/**
 * Refuses the leadership of a group if this node cannot call any other member. Ratis skips the
 * pre-vote in a transfer, so the new term would depose the leader, and the group would have none
 * for seconds.
 *
 * <p>Ratis declines a request that lacks the last entry of the leader. A failed call instead could
 * cost an election, too; see {@link GroupServer}.
 */
final class GuardedTransfers implements ServerInterceptor {
  private final Predicate<RaftGroupId> reachesAMember;

  GuardedTransfers(Predicate<RaftGroupId> reachesAMember) {
    this.reachesAMember = reachesAMember;
  }

  @Override
  public <Q, A> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
    return new SimpleForwardingServerCallListener<>(next.startCall(call, headers)) {
      @Override
      @SuppressWarnings("unchecked")
      public void onMessage(Q message) {
        super.onMessage(
            message instanceof StartLeaderElectionRequestProto request && !canLead(request)
                ? (Q) request.toBuilder().clearLeaderLastEntry().build()
                : message);
      }
    };
  }

  private boolean canLead(StartLeaderElectionRequestProto request) {
    return reachesAMember.test(
        RaftGroupId.valueOf(request.getServerRequest().getRaftGroupId().getId()));
  }
}
