package io.kittenfs.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kittenfs.log.LogPosition;
import io.kittenfs.model.cluster.Group;
import io.kittenfs.model.cluster.PeerId;
import io.kittenfs.tasks.SystemScheduler;
import io.kittenfs.tls.NodeTls;
import io.kittenfs.tls.TlsFiles;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node opens and closes its part in each group separately. */
class OpenAndCloseIT {
  private static final Group FIRST = Members.group(65_536);
  private static final Group SECOND = Members.group(65_537);

  @TempDir private Path directory;
  private Members members;

  @BeforeEach
  void start() throws IOException {
    members = new Members(directory);
  }

  @AfterEach
  void stop() throws IOException {
    members.close();
  }

  /** Without the check, Ratis would end the process. */
  @Test
  void aPortThatIsTakenIsAnErrorOfTheNode() throws IOException {
    try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      RatisSettings settings =
          new RatisSettings(
              directory.resolve("late"),
              "127.0.0.1",
              other.getLocalPort(),
              PeerId.random(0, new Random(1)),
              Duration.ofSeconds(1),
              Duration.ofSeconds(2),
              RatisSettings.Compaction.DEFAULT,
              new NodeTls(TlsFiles.NONE),
              () -> false);
      assertThatThrownBy(() -> new RatisNode(settings, peer -> null, new SystemScheduler()))
          .isInstanceOf(BindException.class);
    }
  }

  @Test
  void aGroupThatIsToBeThereIsNotBegunAnew() throws IOException {
    assertThatThrownBy(() -> members.open(FIRST, 0, false))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("The log of disk set 65536 is missing");
    assertThat(members.directoryOf(0, FIRST)).doesNotExist();
  }

  @Test
  void creatingAGroupAgainGoesOnWithIt() throws IOException {
    members.create(FIRST);
    members.commit(FIRST, "one");
    members.close(FIRST, 0);
    members.open(FIRST, 0, true);
    members.commit(FIRST, "two");

    assertThat(members.part(FIRST, 0).copy().entries()).containsExactly("one", "two");
  }

  @Test
  void aMemberWithoutEntriesOpensAgainWithOtherMembers() throws IOException {
    List<PeerId> earlier = List.of(Members.peer(0), Members.peer(1), Members.peer(7));
    members.open(Group.replicated(FIRST.id(), FIRST.uuid(), earlier, 0), 0, true);
    members.close(FIRST, 0);

    members.create(FIRST);
    members.commit(FIRST, "one");

    assertThat(members.part(FIRST, 0).copy().entries()).containsExactly("one");
  }

  @Test
  void aGroupIsClosedAndOpenedWhileAnotherGoesOn() throws IOException {
    members.create(FIRST);
    members.create(SECOND);
    members.commit(FIRST, "one");
    members.close(FIRST, 1);
    int heard = members.part(FIRST, 1).copy().positions().size();

    members.commit(FIRST, "two");
    members.commit(SECOND, "other");
    assertThat(members.part(SECOND, 1).copy().entries()).containsExactly("other");
    assertThat(members.part(FIRST, 1).copy().positions()).hasSize(heard);

    members.open(FIRST, 1, false);
    await().until(() -> members.part(FIRST, 1).copy().entries().equals(List.of("one", "two")));
  }

  /** A copy whose position cannot be read when Ratis starts for the first time. */
  private static final class UnreadableOnce extends CopyInMemory {
    private final Thread opener = Thread.currentThread();
    private boolean isReadable;

    @Override
    public LogPosition position() {
      if (Thread.currentThread() != opener && !isReadable) {
        isReadable = true;
        throw new IllegalStateException("the disk failed");
      }
      return super.position();
    }
  }

  @Test
  void aGroupThatCouldNotBeOpenedCanBeLater() throws IOException {
    members.create(FIRST);
    members.close(FIRST, 1);
    CopyInMemory copy = new UnreadableOnce();
    assertThatThrownBy(() -> members.open(FIRST, 1, copy)).hasMessageContaining("the disk failed");

    members.open(FIRST, 1, copy);
    members.commit(FIRST, "one");
    assertThat(copy.entries()).containsExactly("one");
  }

  @Test
  void aGroupIsOpenOnce() throws IOException {
    members.create(FIRST);

    assertThatThrownBy(() -> members.open(FIRST, 0, new CopyInMemory()))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("already open");
  }
}
