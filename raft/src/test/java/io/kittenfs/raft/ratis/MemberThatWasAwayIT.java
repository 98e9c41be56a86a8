package io.kittenfs.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.fixture.GenerousWaits;
import io.kittenfs.model.cluster.Group;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A member without a majority keeps calling the others, however long they are away. The pauses of
 * gRPC between attempts would grow to two minutes.
 */
class MemberThatWasAwayIT {
  private static final Group GROUP = Members.group(65_536);

  /** By then, gRPC's pause would be longer than the test waits for the next one. */
  private static final int ATTEMPTS = 14;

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
  void aMajorityThatIsBackHasALeader() throws IOException {
    members.lead(GROUP, 0);
    InetSocketAddress away = members.address(1);
    members.stopNode(1);
    members.commit(GROUP, "while one was away");
    members.stopNode(2);

    try (ServerSocket port = new ServerSocket(away.getPort(), 0, away.getAddress())) {
      port.setSoTimeout(Math.toIntExact(GenerousWaits.TIMEOUT.toMillis() / 2));
      for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
        port.accept().close();
      }
    }
    // Its log is too short to lead, so the running member must reach it.
    members.startNode(1);
    members.open(GROUP, 1, false);

    assertThat(members.awaitLeader(GROUP)).isZero();
  }
}
