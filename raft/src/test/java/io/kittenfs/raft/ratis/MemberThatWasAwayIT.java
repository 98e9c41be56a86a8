package io.kittenfs.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.Uninterruptibles;
import io.kittenfs.model.Group;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * When a majority is available again, it soon has a leader, however long it was away. Only real
 * time can show that, because the pauses of gRPC between attempts grow with it.
 */
class MemberThatWasAwayIT {
  private static final Group GROUP = Members.group(65_536);
  private static final Duration AWAY = Duration.ofMinutes(1);

  @TempDir private Path directory;
  private Members members;

  @BeforeEach
  void start() throws IOException {
    members = new Members(directory);
    members.create(GROUP);
  }

  @AfterEach
  void stop() throws IOException {
    members.close();
  }

  @Test
  void aMajorityThatIsBackHasALeaderSoon() throws IOException {
    members.lead(GROUP, 0);
    members.stopNode(1);
    members.commit(GROUP, "while one was away");
    members.stopNode(2);
    Uninterruptibles.sleepUninterruptibly(AWAY);

    // Its log is too short to lead, so the running member must reach it.
    members.startNode(1);
    members.open(GROUP, 1, false);
    long began = System.nanoTime();
    assertThat(members.awaitLeader(GROUP)).isZero();
    Duration without = Duration.ofNanos(System.nanoTime() - began);
    assertThat(without).as("time without a leader").isLessThan(Duration.ofSeconds(15));
  }
}
