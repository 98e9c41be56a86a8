package io.kittenfs.worker.groups.storage;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import io.kittenfs.model.cluster.Group;
import io.kittenfs.model.cluster.Member;
import io.kittenfs.model.cluster.PeerId;
import io.kittenfs.worker.registration.WorkerIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A worker keeps its peer ID after a restart only if it cannot have forgotten a vote. */
class VoteAfterRestartTest {
  private static final int GROUP = 65_536;
  private static final int PORT = 4_001;

  @TempDir private Path data;
  private final Random random = new Random(1);
  private Member.Vote first;

  /** Starts the worker up to the point where it reads its votes. */
  private VoteKeeper start() throws IOException {
    WorkerIdentity identity =
        WorkerIdentity.start(data, "native", InstantSource.system(), UUID::randomUUID);
    identity.claimIndex(0);
    return new VoteKeeper(data, identity, random);
  }

  /** Prepares a worker that has voted once, in one group. */
  @BeforeEach
  void vote() throws IOException {
    VoteKeeper keeper = start();
    first = keeper.recordStart(keeper.readFromDisk(), PORT);
    List<PeerId> peers =
        List.of(first.peer(), new PeerId(1, "0000000b"), new PeerId(2, "0000000c"));
    Group group = Group.replicated(GROUP, new UUID(0, 1), peers, 0);
    new GroupFile(group, first.peer(), first.incarnation(), true)
        .save(data.resolve("cluster/" + GROUP));
  }

  private VoteKeeper.FoundOnDisk restart() throws IOException {
    VoteKeeper keeper = start();
    VoteKeeper.FoundOnDisk found = keeper.readFromDisk();
    keeper.recordStart(found, PORT);
    return found;
  }

  private Path file(String name) {
    return switch (name) {
      case "identity" -> data.resolve("identity.json");
      case "logs" -> data.resolve("raft/vote.json");
      case "copy" -> data.resolve("cluster/" + GROUP + "/group.json");
      default -> throw new IllegalArgumentException(name);
    };
  }

  @Test
  void itsNameAndItsCopiesStay() throws IOException {
    for (int start = 0; start < 3; start++) {
      VoteKeeper.FoundOnDisk found = restart();
      assertThat(found.peer()).isEqualTo(first.peer());
      assertThat(found.port()).isEqualTo(PORT);
      assertThat(found.copies()).hasSize(1);
      assertThat(found.retired()).isEmpty();
    }
  }

  @Test
  void aStartThatEndedBeforeItVotedChangesNothing() throws IOException {
    restart();
    VoteKeeper keeper = start();
    VoteKeeper.FoundOnDisk found = keeper.readFromDisk();
    // The number of the start is written to the copies first, and then the process dies.
    for (VoteKeeper.CopyOnDisk copy : found.copies()) {
      copy.file().withIncarnation(3).save(copy.directory());
    }

    assertThat(restart().peer()).isEqualTo(first.peer());
  }

  @ParameterizedTest
  @ValueSource(strings = {"logs", "copy"})
  void whatIsFromABackupDoesNotVote(String which) throws IOException {
    byte[] backup = Files.readAllBytes(file(which));
    restart();
    Files.write(file(which), backup);

    assertRetired(restart());
  }

  @Test
  void lostLogsDoNotVote() throws IOException {
    MoreFiles.deleteRecursively(data.resolve("raft"), RecursiveDeleteOption.ALLOW_INSECURE);

    assertRetired(restart());
  }

  /** A loss of power may leave the file with its length, but without its contents. */
  @Test
  void whoCannotReadHowItVotedDoesNotVote() throws IOException {
    Path log = data.resolve("raft/" + first.peer().nonce() + "/" + new UUID(0, 1) + "/current");
    Files.createDirectories(log);
    Files.writeString(log.resolve("raft-meta"), "term=3\nvotedFor=" + first.peer());
    assertThat(restart().peer()).isEqualTo(first.peer());

    Files.write(log.resolve("raft-meta"), new byte[30]);
    assertRetired(restart());
  }

  @Test
  void aLostCopyDoesNotMakeTheOthersForget() throws IOException {
    Files.delete(file("copy"));

    VoteKeeper.FoundOnDisk found = restart();
    assertThat(found.peer()).isEqualTo(first.peer());
    assertThat(found.copies()).isEmpty();
  }

  @Test
  void aDamagedFileIsAsGoodAsLost() throws IOException {
    Files.write(file("copy"), new byte[100]);
    assertThat(restart().peer()).isEqualTo(first.peer());

    Files.write(file("logs"), new byte[30]);
    assertThat(restart().peer()).isNotEqualTo(first.peer());
  }

  private void assertRetired(VoteKeeper.FoundOnDisk found) throws IOException {
    assertThat(found.peer().worker()).isZero();
    assertThat(found.peer()).isNotEqualTo(first.peer());
    assertThat(found.copies()).isEmpty();
    assertThat(found.retired()).hasSize(1);
    // The new peer ID is kept, and the old copy does not return with it.
    VoteKeeper.FoundOnDisk next = restart();
    assertThat(next.retired()).hasSize(1);
    assertThat(next.copies()).isEmpty();
  }

  @Test
  void aDirectoryThatTheMasterRefusedTakesANewNameOnce() throws IOException {
    Files.createFile(data.resolve("superseded"));

    VoteKeeper.FoundOnDisk found = restart();

    assertThat(found.peer()).isNotEqualTo(first.peer());
    assertThat(found.copies()).isEmpty();
    assertThat(restart().peer()).isEqualTo(found.peer());
  }
}
