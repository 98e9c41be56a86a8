package io.kittenfs.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kittenfs.model.cluster.Group;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.apache.ratis.util.ProtoUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The thread of a leader that sends to a member has ended. The leader then sends again from the
 * beginning of the log, of which it no longer has all entries.
 */
class BrokenSenderIT {
  /** The name of the hook by which Ratis lets tests intercept the requests of a leader. */
  private static final String SENDING = "GrpcServicesImpl.sendRequest";

  /** A different group for each test, because Ratis calls the hooks of all tests. */
  private final Group group = Members.group(ThreadLocalRandom.current().nextInt(65_536, 131_072));

  @TempDir private Path directory;

  private boolean isForGroup(Object[] arguments) {
    return arguments.length > 0
        && arguments[0] instanceof AppendEntriesRequestProto request
        && ProtoUtils.toRaftGroupId(request.getServerRequest().getRaftGroupId())
            .getUuid()
            .equals(group.uuid());
  }

  @Test
  void aMemberThatHasMoreThanTheLogBeginsWithGetsTheRest() throws IOException {
    // Only the leader's log is shortened.
    try (Members members =
        new Members(
            directory,
            index ->
                index == 0
                    ? new RatisSettings.Compaction(100_000, 200_000, Duration.ofHours(1), 400_000)
                    : RatisSettings.Compaction.DEFAULT,
            index -> Members.ELECTION_TIMEOUT)) {
      members.create(group);
      members.lead(group, 0);
      members.commitLarge(group, 0, 60);
      await()
          .until(
              () -> new SegmentFiles(members.directoryOf(0, group)).segments().get(0).start() > 3);
      AtomicBoolean isBroken = new AtomicBoolean();
      CodeInjectionForTesting.put(
          SENDING,
          (local, remote, arguments) -> {
            if (isForGroup(arguments) && isBroken.compareAndSet(false, true)) {
              throw new IllegalStateException("to end the sender's thread");
            }
            return false;
          });
      try {
        await().untilTrue(isBroken);
      } finally {
        CodeInjectionForTesting.remove(SENDING);
      }

      // All members must have it, including the one with the broken thread.
      members.commit(group, "after");

      assertThat(members.running(group)).hasSize(Members.COUNT);
    }
  }
}
