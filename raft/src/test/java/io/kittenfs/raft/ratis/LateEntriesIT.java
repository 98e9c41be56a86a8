package io.kittenfs.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.log.LogPosition;
import io.kittenfs.model.cluster.Group;
import io.kittenfs.model.cluster.PeerId;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A leader repeats entries without a response, when later ones may already have arrived. */
class LateEntriesIT {
  private static final Group GROUP = Members.group(65_536);
  private static final int FOLLOWER = AppendStream.FOLLOWER;
  private static final List<PeerId> ALL = GROUP.peers();
  private static final List<PeerId> TWO = ALL.subList(0, 2);

  @TempDir private Path directory;
  private Members members;
  private ManagedChannel channel;

  /** The last entry that all members have. */
  private LogPosition last;

  private long term;

  /** Stops all members but one; the test itself acts as its leader. */
  @BeforeEach
  void lead() throws IOException {
    members = new Members(directory);
    members.create(GROUP);
    members.commit(GROUP, "before");
    members.close(GROUP, 0);
    members.close(GROUP, 2);
    last = members.part(GROUP, FOLLOWER).copy().position();
    term = members.part(GROUP, FOLLOWER).consensus().state().term() + 1000;
    InetSocketAddress address = members.address(FOLLOWER);
    channel = NettyChannelBuilder.forAddress(address).usePlaintext().build();
  }

  @AfterEach
  void stop() throws IOException {
    channel.shutdownNow();
    members.close();
  }

  private AppendEntriesRequestProto.Builder request(LogEntryProto... entries) {
    return AppendEntriesRequestProto.newBuilder()
        .setLeaderTerm(term)
        .setPreviousLog(Positions.termIndex(last).toProto())
        .setLeaderCommit(Positions.ratisIndex(last))
        .addAllEntries(List.of(entries));
  }

  private LogEntryProto entry(int behindLast, List<PeerId> peers) {
    return AppendStream.entry(term, Positions.ratisIndex(last) + behindLast, peers);
  }

  /** The entries may be repeated on the same stream, or on the next one. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void whoTheMembersAreIsNotForgotten(boolean byTheNext) throws InterruptedException {
    LogEntryProto first = entry(1, ALL);
    AppendStream given = new AppendStream(channel, GROUP);
    assertIsTaken(given.ask(request(first)), first);
    LogEntryProto second = entry(2, TWO);
    AppendStream next = new AppendStream(channel, GROUP);
    assertIsTaken(next.ask(request(first, second)), second);

    AppendStream late = byTheNext ? next : given;
    assertIsTaken(late.ask(request(first)), first);
    assertThat(members.part(GROUP, FOLLOWER).consensus().state().configuration().hasVoters(TWO))
        .isTrue();
  }

  private static void assertIsTaken(AppendEntriesReplyProto reply, LogEntryProto last) {
    assertThat(reply.getResult()).isEqualTo(AppendResult.SUCCESS);
    assertThat(reply.getMatchIndex()).isEqualTo(last.getIndex());
    assertThat(reply.getIsHearbeat()).isFalse();
  }
}
