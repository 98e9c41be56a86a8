package io.kittenfs.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.model.cluster.Group;
import java.nio.file.Path;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The first entry of a log that no majority received is replaced by that of the next leader. */
class FirstEntryIT {
  private static final Group GROUP = Members.group(65_536);

  @TempDir private Path directory;

  private static AppendEntriesRequestProto.Builder heartbeat(long term, long commit) {
    return AppendEntriesRequestProto.newBuilder().setLeaderTerm(term).setLeaderCommit(commit);
  }

  private static AppendEntriesRequestProto.Builder firstEntry(long term, long commit) {
    return heartbeat(term, commit).addEntries(AppendStream.entry(term, 0, GROUP.peers()));
  }

  @Test
  void alsoIfAHeartbeatArrivesFirst() throws Exception {
    try (Members members = new Members(directory)) {
      members.open(GROUP, AppendStream.FOLLOWER, true);
      ManagedChannel channel =
          NettyChannelBuilder.forAddress(members.address(AppendStream.FOLLOWER))
              .usePlaintext()
              .build();
      try {
        AppendStream leader = new AppendStream(channel, GROUP);
        assertThat(leader.ask(firstEntry(1, -1)).getResult()).isEqualTo(AppendResult.SUCCESS);
        assertThat(leader.ask(heartbeat(2, 0)).getResult()).isEqualTo(AppendResult.SUCCESS);

        assertThat(leader.ask(firstEntry(2, 0)).getResult()).isEqualTo(AppendResult.SUCCESS);
      } finally {
        channel.shutdownNow();
      }
    }
  }
}
