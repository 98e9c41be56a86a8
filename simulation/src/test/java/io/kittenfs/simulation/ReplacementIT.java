package io.kittenfs.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Another worker replaces a member of replicated groups that is lost or drained. */
class ReplacementIT {
  @TempDir private Path directory;

  @Test
  void aReplacedMemberReplacesAnother() throws IOException {
    Scenario.play(
        directory,
        3,
        3,
        test -> {
          test.fill("first");
          test.kill(0);
          test.addWorker();
          test.awaitMembers(1, 2, 3);
          test.put("later", Scenario.LARGE);

          test.kill(2);
          test.start(0);
          test.awaitMembers(0, 1, 3);
          test.awaitRest();

          assertThat(test.formerCopies(0)).isNotEmptyDirectory();
          test.kill(1);
          test.assertStoredOn(0);
        });
  }

  @Test
  void aSilentMemberThatReturnsVotesWhileItsSuccessorCopies() throws IOException {
    Scenario.play(
        directory,
        3,
        3,
        test -> {
          test.fill("first");
          test.kill(0);
          test.addWorker();
          // The successor reports to the master, but gets no data.
          for (int member = 0; member < 3; member++) {
            test.cluster()
                .network()
                .partition(test.worker(3), test.worker(member), Duration.ofHours(1));
          }
          test.await(
              "a copy of each group on the successor",
              () -> test.ask(3, "GET", "/stats").json().path("groups").size() == 3);
          test.pause(Duration.ofSeconds(5));
          test.kill(1);
          test.start(0);
          test.awaitReady();

          test.fill("second");
          test.assertStoredOn(0);
        });
  }

  @Test
  void aDrainedWorkerGivesItsCopiesToAnotherAndCanBeRemoved() throws IOException {
    Scenario.play(
        directory,
        3,
        3,
        test -> {
          test.fill("first");
          assertThat(test.ask("POST", "/workers/0/drain").status()).isEqualTo(409);
          test.addWorker();

          test.order("POST", "/workers/0/drain");
          test.await(
              "the end of the events",
              () ->
                  test.cluster().client().follow(test.cluster().master(), "/rebalance").status()
                      == 200);
          assertThat(test.members()).containsOnly(Set.of(1, 2, 3));
          test.awaitRest();
          test.kill(0);
          test.order("DELETE", "/workers/0");

          test.kill(1);
          test.assertStoredOn(3);
        });
  }

  @Test
  void aWorkerThatLostItsVotesReplacesItself() throws IOException {
    Scenario.play(
        directory,
        3,
        3,
        test -> {
          test.fill("first");
          test.kill(0);
          assertThat(test.worker(0).disk().data().resolve("raft/vote.json").toFile().delete())
              .isTrue();

          test.start(0);
          test.await("former copies", () -> Files.exists(test.formerCopies(0)));
          test.awaitRest();

          test.kill(2);
          test.assertStoredOn(0);
        });
  }

  @Test
  void aWorkerThatNeverReportsToANewMasterBlocksNoRebalance() throws IOException {
    Scenario.play(
        directory,
        3,
        3,
        test -> {
          test.fill("first");
          test.kill(0);
          test.addWorker();
          test.awaitMembers(1, 2, 3);
          Host master = test.cluster().master();
          test.cluster().crash(master, true);
          master.replaceDisk(test.cluster().emptyDisk());
          master.start();
          test.awaitDown(0);

          test.addWorker();
          test.order("POST", "/rebalance");
          test.awaitRest();

          assertThat(test.members()).anyMatch(members -> members.contains(4));
          test.assertStoredOn(4);
        });
  }
}
