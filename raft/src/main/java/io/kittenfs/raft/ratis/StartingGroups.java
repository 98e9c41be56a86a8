package io.kittenfs.raft.ratis;

import com.google.common.util.concurrent.Uninterruptibles;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/**
 * Delays requests of other members for a group while this node starts its own member of that group.
 * Otherwise Ratis 3.3.0 handles some of the requests too early, which makes the member a follower,
 * and the start then fails when it tries to make it one again.
 */
final class StartingGroups implements RequestFilter {
  private final Map<ByteString, CountDownLatch> starting = new ConcurrentHashMap<>();

  /** The action that starts this node's member of a group. */
  interface Start<X extends Exception> {
    void run() throws X;
  }

  /**
   * Runs the start of this node's member of a group, and holds back requests for that group
   * meanwhile. Only one thread at a time may call this for a group.
   */
  <X extends Exception> void start(UUID group, Start<X> start) throws X {
    ByteString id = RaftGroupId.valueOf(group).toByteString();
    CountDownLatch end = new CountDownLatch(1);
    starting.put(id, end);
    try {
      start.run();
    } finally {
      starting.remove(id);
      end.countDown();
    }
  }

  @Override
  public Object filter(Object message) {
    CountDownLatch end =
        starting.isEmpty() ? null : starting.get(headerOf(message).getRaftGroupId().getId());
    if (end != null) {
      Uninterruptibles.awaitUninterruptibly(end);
    }
    return message;
  }

  private static RaftRpcRequestProto headerOf(Object message) {
    if (message instanceof AppendEntriesRequestProto entries) {
      return entries.getServerRequest();
    }
    if (message instanceof InstallSnapshotRequestProto snapshot) {
      return snapshot.getServerRequest();
    }
    return message instanceof RequestVoteRequestProto vote
        ? vote.getServerRequest()
        : RaftRpcRequestProto.getDefaultInstance();
  }
}
