package io.kittenfs.raft.ratis;

import io.kittenfs.model.cluster.Group;
import io.kittenfs.model.cluster.PeerId;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;

/** The requests of member 0 to member 1 on one stream, for tests that act as the leader. */
final class AppendStream implements StreamObserver<AppendEntriesReplyProto> {
  static final int FOLLOWER = 1;

  private final BlockingQueue<AppendEntriesReplyProto> replies = new LinkedBlockingQueue<>();
  private final StreamObserver<AppendEntriesRequestProto> requests;
  private final Group group;

  AppendStream(ManagedChannel channel, Group group) {
    this.group = group;
    this.requests = RaftServerProtocolServiceGrpc.newStub(channel).appendEntries(this);
  }

  /** An entry that names these members. */
  static LogEntryProto entry(long term, long index, List<PeerId> peers) {
    RaftConfigurationProto.Builder configuration = RaftConfigurationProto.newBuilder();
    peers.forEach(peer -> configuration.addPeers(RaftPeerProto.newBuilder().setId(id(peer))));
    return LogEntryProto.newBuilder()
        .setTerm(term)
        .setIndex(index)
        .setConfigurationEntry(configuration)
        .build();
  }

  private static ByteString id(PeerId peer) {
    return ByteString.copyFromUtf8(peer.toString());
  }

  /** Sends a request, and waits for its reply. */
  AppendEntriesReplyProto ask(AppendEntriesRequestProto.Builder request)
      throws InterruptedException {
    ByteString uuid = RaftGroupId.valueOf(group.uuid()).toByteString();
    request.setServerRequest(
        RaftRpcRequestProto.newBuilder()
            .setRequestorId(id(Members.peer(0)))
            .setReplyId(id(Members.peer(FOLLOWER)))
            .setRaftGroupId(RaftGroupIdProto.newBuilder().setId(uuid)));
    requests.onNext(request.build());
    return replies.take();
  }

  @Override
  public void onNext(AppendEntriesReplyProto reply) {
    replies.add(reply);
  }

  @Override
  public void onError(Throwable e) {}

  @Override
  public void onCompleted() {}
}
