package io.kittenfs.raft.ratis;

import java.util.function.Predicate;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;

/**
 * Refuses the leadership of a group if this node cannot call any other member. Ratis skips the
 * pre-vote in a transfer, so the new term would depose the leader, and the group would have none
 * for seconds.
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
      private boolean refused;

      @Override
      public void onMessage(Q message) {
        refused =
            message instanceof StartLeaderElectionRequestProto request
                && !reachesAMember.test(
                    RaftGroupId.valueOf(request.getServerRequest().getRaftGroupId().getId()));
        super.onMessage(message);
      }

      @Override
      public void onHalfClose() {
        if (refused) {
          call.close(
              Status.FAILED_PRECONDITION.withDescription("cannot call the other members"),
              new Metadata());
        } else {
          super.onHalfClose();
        }
      }
    };
  }
}
