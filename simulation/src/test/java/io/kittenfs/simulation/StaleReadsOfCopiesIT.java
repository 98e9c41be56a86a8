package io.kittenfs.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.fixture.FilesBelow;
import io.kittenfs.simulation.checks.Reply;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each of three copies answers {@code ?consistency=stale}, also without the others. */
class StaleReadsOfCopiesIT {
  private static final String MOOD = "/kv/mood?consistency=stale";
  private static final String ANY_AGE = MOOD + "&max_stale=1h";

  @TempDir private Path directory;

  private static long staleness(Reply reply) {
    return Long.parseLong(reply.header("Kitten-Staleness-Ms"));
  }

  /** The response of a worker's own copy. */
  private static Reply own(Scenario test, int worker, String target, String... headers) {
    Reply reply = test.ask(worker, "GET", target, headers);
    assertThat(reply.header("Kitten-Copy"))
        .as("%s", reply.status())
        .isEqualTo(Integer.toString(worker));
    return reply;
  }

  private static void loseFiles(Host worker) throws IOException {
    List<Path> files = FilesBelow.blobs(worker.disk().data());
    assertThat(files).hasSize(1);
    Files.delete(files.get(0));
  }

  @Test
  void eachCopyAnswersAndSaysHowOldThatMayBe() throws IOException {
    Scenario.play(
        directory,
        3,
        3,
        test -> {
          test.put("mood", "happy");
          test.awaitRest();

          for (int worker = 0; worker < 3; worker++) {
            Reply reply = own(test, worker, MOOD);
            assertThat(reply.text()).isEqualTo("happy");
            assertThat(staleness(reply)).isBetween(0L, 10_000L);
            assertThat(own(test, worker, MOOD, "Range: bytes=1-2").text()).isEqualTo("ap");
            assertThat(own(test, worker, MOOD, "If-None-Match: " + reply.header("ETag")).status())
                .isEqualTo(304);
            assertThat(test.ask(worker, "GET", "/kv/mood").header("Kitten-Copy")).isNull();
          }
          Reply forwarded = test.ask("GET", MOOD);
          assertThat(forwarded.text()).isEqualTo("happy");
          assertThat(forwarded.header("Kitten-Copy")).isIn("0", "1", "2");
        });
  }

  @Test
  void onlyTheLeaderSaysHowManyCommandsThereAre() throws IOException {
    Scenario.play(
        directory,
        3,
        3,
        test -> {
          String target = "/local/groups/" + Scenario.FIRST_GROUP + "/commands";
          assertThat(IntStream.range(0, 3).map(worker -> test.ask(worker, "GET", target).status()))
              .containsExactlyInAnyOrder(200, 421, 421);
        });
  }

  @Test
  void theLastOneAnswersAndGetsOlder() throws IOException {
    Scenario.play(
        directory,
        3,
        3,
        test -> {
          test.fill("in each group");
          test.put("mood", "happy");
          test.awaitRest();
          test.stop(1);
          test.stop(2);
          test.pause(Duration.ofSeconds(3));

          assertThat(own(test, 0, ANY_AGE).text()).isEqualTo("happy");
          assertThat(staleness(own(test, 0, ANY_AGE))).isGreaterThan(2_000);
          assertThat(test.ask("GET", ANY_AGE).text()).isEqualTo("happy");
          // A copy that is too old refuses, and does not report a key as missing.
          for (String key : List.of("mood", "none")) {
            Reply refused = test.ask(0, "GET", "/kv/" + key + "?consistency=stale&max_stale=2s");
            assertThat(refused.status()).isEqualTo(503);
            assertThat(refused.header("Retry-After")).isEqualTo("1");
            assertThat(refused.header("Kitten-Copy")).isNull();
            assertThat(refused.text()).contains("accepts at most", "max_stale");
          }
          assertThat(test.ask(0, "GET", "/kv/mood").status()).isEqualTo(503);
          assertThat(own(test, 0, "/kv/none?consistency=stale&max_stale=1h").status())
              .isEqualTo(404);

          // After a restart, the age follows from the newest version, because no other member is
          // up.
          test.stop(0);
          test.start(0);
          test.awaitRoles(0, "follower");
          assertThat(staleness(own(test, 0, ANY_AGE))).isGreaterThan(3_000);

          test.start(1);
          test.awaitReady();
          assertThat(test.ask(0, "GET", MOOD + "&max_stale=2s").text()).isEqualTo("happy");
        });
  }

  @Test
  void aCopyWithoutTheFileOfALargeValueFetchesIt() throws IOException {
    Scenario.play(
        directory,
        3,
        3,
        test -> {
          test.put("mood", Scenario.LARGE);
          test.awaitRest();

          loseFiles(test.worker(1));
          assertThat(own(test, 1, ANY_AGE).text()).isEqualTo(Scenario.LARGE);

          test.stop(0);
          test.stop(2);
          loseFiles(test.worker(1));
          assertThat(test.ask(1, "GET", ANY_AGE).status()).isEqualTo(503);
          assertThat(test.ask(1, "HEAD", ANY_AGE).status()).isEqualTo(200);
        });
  }
}
