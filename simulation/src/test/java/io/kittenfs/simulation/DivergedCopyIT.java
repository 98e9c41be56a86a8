package io.kittenfs.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.kittenfs.access.http.GuardedRoutes;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** After a snapshot of one machine was put back, the only copy with some objects is kept. */
class DivergedCopyIT {
  private static final int GROUP = Scenario.FIRST_GROUP;
  private static final String PROBLEM = "copy-diverged";

  @TempDir private Path directory;

  /** The terms of the lost entries, beside the one in which the group goes on. */
  enum Terms {
    EARLIER,
    /** Only a comparison of the copies shows the loss. */
    SAME,
    /** The complete copy is elected, and the two others contradict it. */
    LATER
  }

  /** Stores five objects on two workers, and sets one of them back. Returns the other. */
  @CanIgnoreReturnValue
  static int loseFiveObjects(Scenario test, Terms terms) {
    boolean reusesTerm = terms == Terms.SAME;
    test.journal().allowErrors("has changes that the other copies lack", "is wrong: it differs");
    test.fill("before");
    test.awaitRest();
    int leader = test.groups().get(0).path("leader").asInt();
    int setBack = reusesTerm ? (leader + 1) % 3 : leader;
    int away = reusesTerm ? leader : (leader + 1) % 3;
    int complete = (leader + 2) % 3;
    // The masters recognise a snapshot from before a progress mark. The next one is a minute away.
    test.pause(Duration.ofMinutes(2));
    test.put("marked", "x");
    test.pause(Duration.ofSeconds(3));
    Runnable putBack = test.cluster().snapshot(setBack);
    test.kill(away);
    test.awaitDown(away);
    test.awaitReady();
    IntStream.range(0, 5).forEach(key -> test.put("lost" + key, key + Scenario.LARGE));
    if (terms == Terms.LATER) {
      for (int next : List.of(complete, setBack, complete)) {
        test.order("POST", "/groups/" + GROUP + "/lead?worker=" + next);
        test.awaitRoles(next, "leader");
        test.pause(Duration.ofSeconds(3));
      }
    }
    test.pause(Duration.ofSeconds(2));
    List.of(setBack, complete).forEach(test::kill);
    test.pause(Duration.ofSeconds(11));
    putBack.run();
    List.of(setBack, away).forEach(test::start);
    if (terms != Terms.LATER) {
      test.awaitReady();
      IntStream.range(0, 8).forEach(key -> test.put("later" + key, "later"));
    } else {
      // The master knows a later term, and so takes neither for the leader.
      test.pause(Duration.ofSeconds(8));
      test.cluster()
          .network()
          .partition(test.worker(setBack), test.worker(away), Duration.ofSeconds(10));
    }
    test.start(complete);
    if (terms == Terms.LATER) {
      test.await(
          "its remedy",
          () ->
              test.ask("GET", "/problems")
                  .text()
                  .contains("Stop the server of disk " + complete + " until"));
      test.stop(complete);
      test.awaitReady();
      test.await("the end of the problem", () -> !test.problems().contains(PROBLEM));
      test.start(complete);
    } else if (reusesTerm) {
      test.pause(Duration.ofSeconds(10));
      test.order("POST", "/groups/" + GROUP + "/scrub");
    }
    test.await(PROBLEM, () -> test.problems().contains(PROBLEM));
    return complete;
  }

  private static void followRemedy(Scenario test, int complete) {
    String recover = "cluster recover " + GROUP + " " + complete + " --accept-loss";
    assertThat(test.ask("GET", "/problems").text()).contains(recover);
    SimulatedCommands commands =
        new SimulatedCommands(
            test.client(),
            test.cluster().master().url(),
            GuardedRoutes.SECRET,
            test.cluster().clock());
    String file = test.worker(0).disk().data().resolveSibling("backup.tar").toString();
    commands.run("backup", file);
    commands.run(recover.split(" ", -1));
    test.awaitRest();
    commands.run("restore", "--missing", file);

    test.await("the end of all problems", () -> test.problems().isEmpty());
    test.awaitMembers(0, 1, 2);
    test.awaitRest();
    test.kill(complete);
    test.assertStoredOn((complete + 1) % 3);
  }

  @ParameterizedTest
  @EnumSource
  void itOutlastsRestartsAndTheRemedyBringsItsObjects(Terms terms) throws IOException {
    Scenario.playWithOneGroup(
        directory,
        test -> {
          int complete = loseFiveObjects(test, terms);
          test.kill(complete);
          // So many that a member would take a new copy.
          IntStream.range(0, 50).forEach(key -> test.put("many" + key, "many"));
          test.start(complete);
          test.pause(Duration.ofMinutes(2));

          assertThat(test.problems()).containsExactly(PROBLEM);
          assertThat(test.members()).containsExactly(Set.of(0, 1, 2));
          assertThat(test.ask("GET", "/kv/lost0").status()).isEqualTo(404);
          followRemedy(test, complete);
        });
  }

  @Test
  void theRemedyWorksForTheGroupWithTheRegistry() throws IOException {
    Scenario.playOnMachinesWithOneGroup(
        directory, test -> followRemedy(test, loseFiveObjects(test, Terms.EARLIER)));
  }

  @Test
  void theOperatorGivesItUp() throws IOException {
    Scenario.playWithOneGroup(
        directory,
        test -> {
          int complete = loseFiveObjects(test, Terms.EARLIER);

          test.stop(complete);
          MoreFiles.deleteRecursively(
              test.worker(complete).disk().copy(GROUP), RecursiveDeleteOption.ALLOW_INSECURE);
          test.start(complete);

          test.await("a new copy", () -> test.roles(complete).contains("follower"));
          test.awaitRest();
          assertThat(test.problems()).isEmpty();
        });
  }
}
