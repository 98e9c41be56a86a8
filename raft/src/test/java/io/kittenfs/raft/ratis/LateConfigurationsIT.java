package io.kittenfs.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kittenfs.model.cluster.Configuration;
import io.kittenfs.model.cluster.Group;
import io.kittenfs.raft.Consensus;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.IntStream;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.NotificationProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member knows the current members, even if a leader that was replaced sends it an old list. */
class LateConfigurationsIT {
  private static final Group GROUP = Members.group(65_536);

  @TempDir private Path directory;

  private static ByteString id(int node) {
    return ByteString.copyFromUtf8(Members.peer(node).toString());
  }

  /**
   * The request of node 0, as the leader of this term, to node 2, whose next entry it does not
   * have.
   */
  private static InstallSnapshotRequestProto notification(long term, long configuration) {
    List<RaftPeerProto> peers =
        IntStream.range(0, Members.COUNT)
            .mapToObj(node -> RaftPeerProto.newBuilder().setId(id(node)).build())
            .toList();
    return InstallSnapshotRequestProto.newBuilder()
        .setServerRequest(
            RaftRpcRequestProto.newBuilder()
                .setRequestorId(id(0))
                .setReplyId(id(2))
                .setRaftGroupId(
                    RaftGroupIdProto.newBuilder()
                        .setId(RaftGroupId.valueOf(GROUP.uuid()).toByteString())))
        .setLeaderTerm(term)
        .setLastRaftConfigurationLogEntryProto(
            LogEntryProto.newBuilder()
                .setIndex(configuration)
                .setConfigurationEntry(RaftConfigurationProto.newBuilder().addAllPeers(peers)))
        .setNotification(
            NotificationProto.newBuilder()
                .setFirstAvailableTermIndex(TermIndexProto.newBuilder().setTerm(term).setIndex(1)))
        .build();
  }

  private static void send(Members members, InstallSnapshotRequestProto request)
      throws InterruptedException {
    ManagedChannel channel =
        NettyChannelBuilder.forAddress(members.address(2)).usePlaintext().build();
    BlockingQueue<String> ends = new LinkedBlockingQueue<>();
    StreamObserver<InstallSnapshotRequestProto> requests =
        RaftServerProtocolServiceGrpc.newStub(channel)
            .installSnapshot(
                new StreamObserver<>() {
                  @Override
                  public void onNext(InstallSnapshotReplyProto reply) {
                    ends.add(reply.getResult().toString());
                  }

                  @Override
                  public void onError(Throwable failure) {
                    ends.add(failure.toString());
                  }

                  @Override
                  public void onCompleted() {}
                });
    requests.onNext(request);
    requests.onCompleted();
    assertThat(ends.take()).isEqualTo("NOT_LEADER");
    channel.shutdownNow();
  }

  @Test
  void whatAnEarlierLeaderSaysChangesNothing() throws IOException, InterruptedException {
    try (Members members = new Members(directory)) {
      members.create(GROUP);
      members.lead(GROUP, 0);
      Consensus member = members.part(GROUP, 2).consensus();
      long term = member.state().term();
      members.lead(GROUP, 1);
      members.commit(GROUP, "after");
      Configuration before =
          await().until(() -> member.state().agreed(), Optional::isPresent).get();

      send(members, notification(term, 0));

      assertThat(member.state().agreed()).hasValue(before);
    }
  }
}
