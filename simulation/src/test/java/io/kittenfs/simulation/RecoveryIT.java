package io.kittenfs.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A group that has lost its majority continues with the copy of one member, when an operator
 * accepts the loss. The data of the lost members is ignored, even if they return together.
 */
class RecoveryIT {
  @TempDir private Path directory;

  private static String recover(int group, int worker) {
    return "/groups/" + group + "/recover?accept_loss=true&worker=" + worker;
  }

  private static void recoverAll(Scenario test, int worker) {
    IntStream.range(0, 3)
        .forEach(group -> test.order("POST", recover(Scenario.FIRST_GROUP + group, worker)));
  }

  private static void recoverWithWorker2(Scenario test) {
    test.fill("before");
    // A follower learns later that an entry is committed; the entries before that are kept.
    test.awaitRest();
    test.kill(0);
    test.kill(1);
    test.awaitDown(0);
    test.awaitDown(1);
    recoverAll(test, 2);
  }

  @Test
  void lostMembersReturnWithNothingThatCounts() throws IOException {
    Scenario.play(
        directory,
        3,
        3,
        test -> {
          recoverWithWorker2(test);
          test.fill("after");

          test.start(0);
          test.start(1);
          test.assertStoredOn(0);
          test.assertStoredOn(1);
          test.awaitMembers(0, 1, 2);
          test.awaitRest();

          test.kill(2);
          test.assertStoredOn(1);
          assertThat(test.formerCopies(0)).isNotEmptyDirectory();
        });
  }

  /** The worker whose copy was used is lost, too, and one that was lost before returns. */
  @Test
  void aGroupIsRecoveredAgainWithAFormerCopy() throws IOException {
    Scenario.play(
        directory,
        3,
        3,
        test -> {
          recoverWithWorker2(test);
          test.assertStoredOn(2);
          assertThat(test.client().put(test.worker(2), "key7", "lost").status()).isEqualTo(200);
          test.kill(2);
          test.awaitDown(2);

          assertThat(test.ask("POST", recover(Scenario.FIRST_GROUP, 0)).toString())
              .startsWith("409")
              .contains("unknown what worker 0 has");
          test.start(0);
          recoverAll(test, 0);

          test.assertStoredOn(0);
          assertThat(test.formerCopies(0)).isNotEmptyDirectory();
        });
  }

  @Test
  void aRecoverySurvivesRestarts() throws IOException {
    Scenario.play(
        directory,
        3,
        3,
        test -> {
          recoverWithWorker2(test);

          test.kill(2);
          test.start(2);
          test.fill("after");
          test.kill(2);
          test.start(2);
          test.cluster().crash(test.cluster().master(), false);
          test.cluster().master().start();

          test.assertStoredOn(2);
        });
  }

  @Test
  void badRequestsChangeNothing() throws IOException {
    Scenario.play(
        directory,
        3,
        3,
        test -> {
          int group = Scenario.FIRST_GROUP;
          test.kill(0);
          test.awaitDown(0);

          assertThat(test.ask("POST", "/groups/" + group + "/recover").status()).isEqualTo(400);
          assertThat(test.ask("POST", recover(group, 7)).status()).isEqualTo(400);
          assertThat(test.ask("POST", recover(0, 2)).status()).isEqualTo(404);
          assertThat(test.ask("POST", recover(group, 1)).text()).contains("recovers by itself");
          test.kill(1);
          test.awaitDown(1);
          assertThat(test.ask("POST", recover(group, 1)).text()).contains("The worker is down");
        });
  }
}
