package io.kittenfs.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kittenfs.access.http.GuardedRoutes;
import io.kittenfs.model.history.PastBucket;
import io.kittenfs.simulation.checks.Reply;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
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

  private static Instant now(Scenario test) {
    test.pause(Duration.ofSeconds(1));
    Instant now = test.cluster().clock().instant();
    test.pause(Duration.ofSeconds(1));
    return now;
  }

  private static Reply readAt(Scenario test, Instant time) {
    return test.ask("GET", "/kv/" + new PastBucket("docs", time).name() + "/a");
  }

  @Test
  void onlyTheTimeFromTheLastChangeOnIsUnknown() throws IOException {
    Scenario.playWithOneGroup(
        directory,
        test -> {
          SimulatedCommands commands =
              new SimulatedCommands(
                  test.client(),
                  test.cluster().master().url(),
                  GuardedRoutes.SECRET,
                  test.cluster().clock());
          commands.run("bucket", "create", "docs", "--versions");
          // With a cursor, the recovered group takes a version at once.
          assertThat(test.ask("GET", "/kv:changes").status()).isEqualTo(200);
          test.put("docs/a", "first");
          Instant known = now(test);
          test.put("docs/a", "second");
          test.awaitRest();
          Instant unknown = now(test);
          List.of(0, 1).forEach(test::kill);
          List.of(0, 1).forEach(test::awaitDown);

          test.order("POST", recover(Scenario.FIRST_GROUP, 2));
          test.awaitReady();
          test.put("docs/a", "third");
          Instant later = now(test);

          Runnable check =
              () -> {
                assertThat(readAt(test, known).text()).isEqualTo("first");
                assertThat(readAt(test, later).text()).isEqualTo("third");
                for (String prefix : List.of("", "docs/", "other/")) {
                  assertThat(gapsAt(test, prefix, known)).isEmpty();
                  assertThat(gapsAt(test, prefix, unknown)).hasSize(1);
                }
                assertThat(
                        Instant.parse(
                            test.ask("GET", "/kv:buckets/docs")
                                .json()
                                .path("history_complete_from")
                                .asText()))
                    .isBetween(unknown, later);
              };
          check.run();

          List.of(0, 1).forEach(test::start);
          test.awaitRest();
          // All slots move to other groups.
          test.order("PUT", "/replicas?n=1");
          test.awaitRest();
          test.await("the end of the group", () -> test.members().isEmpty());
          check.run();

          Path file = test.worker(0).disk().data().resolveSibling("backup.tar");
          commands.run("backup", file.toString());
          assertThat(Files.readString(file, StandardCharsets.ISO_8859_1))
              .contains(gapsAt(test, "docs/", unknown).get(0).path("to").asText());
        });
  }

  private static JsonNode gapsAt(Scenario test, String prefix, Instant time) {
    return test.ask("GET", "/kv:versions?prefix=" + prefix + "&at=" + time).json().required("gaps");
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
