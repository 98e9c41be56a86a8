package io.kittenfs.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.hash.Hashing;
import io.kittenfs.fixture.FilesBelow;
import io.kittenfs.model.Metadata;
import io.kittenfs.simulation.checks.Reply;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** On a slow line large values take long, but nothing fails, and no byte travels twice. */
class SlowLinesIT {
  private static final int MIB = 1 << 20;

  @TempDir private Path directory;

  /** Keys whose group worker 0 leads. */
  private static List<String> keys(Scenario test, int count) {
    return IntStream.range(0, 1000)
        .mapToObj(number -> "large" + number)
        .filter(key -> test.ask("GET", "/explain/" + key).json().at("/owner/index").asInt(-1) == 0)
        .limit(count)
        .toList();
  }

  private static void limitLines(Scenario test, double megabits) {
    test.cluster().workers().forEach(host -> test.cluster().network().lineOf(host).limit(megabits));
  }

  private static long sentBytes(Scenario test) {
    return test.cluster().workers().stream()
        .mapToLong(host -> test.cluster().network().lineOf(host).sentBytes())
        .sum();
  }

  private static double seconds(Scenario test) {
    return test.cluster().simulator().now() / 1e9;
  }

  /** Completes when the value is stored. */
  private static CompletableFuture<Reply> upload(Scenario test, Host node, String key, int size) {
    byte[] value = new byte[size];
    test.cluster().simulator().random().nextBytes(value);
    return CompletableFuture.supplyAsync(
        () -> {
          Reply reply = test.client().upload(node, key, value);
          if (reply.status() == 201) {
            assertThat(test.client().ask(node, "HEAD", "/kv/" + key).header("Repr-Digest"))
                .isEqualTo(Metadata.reprDigestOf(Hashing.sha256().hashBytes(value)));
          }
          return reply;
        },
        test.cluster().test().threads("client"));
  }

  private static void assertStored(Scenario test, CompletableFuture<Reply> upload) {
    Reply reply = test.cluster().test().join(upload);
    assertThat(reply.status()).as("%s", reply).isEqualTo(201);
  }

  private static void awaitFiles(Scenario test, Host worker, int count) {
    test.await(
        count + " files on " + worker,
        () ->
            FilesBelow.blobs(worker.disk().data()).stream()
                    .filter(file -> !file.toString().contains("staging") && !file.endsWith("index"))
                    .count()
                == count);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void uploadsThatFillTheLineAreAnsweredAfterOneCopy(int place) throws IOException {
    Scenario.play(
        directory,
        3,
        3,
        test -> {
          Host node = test.worker(place);
          List<String> keys = keys(test, 4);
          limitLines(test, 4);
          double oneCopy = 4 * 8 * MIB * 8 / 4e6;
          double start = seconds(test);
          long before = sentBytes(test);

          List<CompletableFuture<Reply>> uploads =
              keys.stream().map(key -> upload(test, node, key, 8 * MIB)).toList();
          while (!uploads.stream().allMatch(CompletableFuture::isDone)) {
            assertThat(test.client().put(node, "small", "text").status()).isIn(200, 201);
            test.pause(Duration.ofSeconds(2));
          }

          uploads.forEach(upload -> assertStored(test, upload));
          assertThat(seconds(test) - start).isBetween(oneCopy, 1.25 * oneCopy);
          test.cluster().workers().forEach(worker -> awaitFiles(test, worker, 4));
          assertThat(sentBytes(test) - before).isLessThan((long) (2.3 * 32 * MIB));
        });
  }

  @Test
  void aMemberThatStopsLeavesItsPlaceToTheOther() throws IOException {
    for (int place : List.of(1, 2)) {
      Scenario.play(
          directory,
          3,
          3,
          test -> {
            Host leader = test.worker(0);
            String key = keys(test, 1).get(0);
            Host stopping = test.worker(place);
            limitLines(test, 4);
            CompletableFuture<Reply> upload = upload(test, leader, key, 8 * MIB);
            test.pause(Duration.ofSeconds(8));

            test.cluster().isolate(stopping, Duration.ofSeconds(40));

            assertStored(test, upload);
            awaitFiles(test, stopping, 1);
          });
    }
  }

  @Test
  void withoutAMajorityNothingIsStored() throws IOException {
    Scenario.play(
        directory,
        3,
        3,
        test -> {
          Host leader = test.worker(0);
          String key = keys(test, 1).get(0);
          List<Host> others = List.of(test.worker(1), test.worker(2));
          limitLines(test, 4);
          CompletableFuture<Reply> upload = upload(test, leader, key, 8 * MIB);
          test.pause(Duration.ofSeconds(8));

          others.forEach(host -> host.process().freeze(Duration.ofSeconds(40)));

          assertThat(test.cluster().test().join(upload).status()).isEqualTo(503);
          test.pause(Duration.ofSeconds(40));
          test.awaitRest();
          assertThat(test.ask("GET", "/kv/" + key).status()).isEqualTo(404);
          test.cluster()
              .workers()
              .forEach(worker -> assertThat(FilesBelow.blobs(worker.disk().data())).isEmpty());
        });
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void aCopySendsNoBytes(int place) throws IOException {
    Scenario.play(
        directory,
        3,
        3,
        test -> {
          Host node = test.worker(place);
          assertStored(test, upload(test, node, "source", 4 * MIB));
          test.cluster().workers().forEach(worker -> awaitFiles(test, worker, 1));
          long before = sentBytes(test);

          Reply copy =
              test.client()
                  .ask(node, "PUT", "/kv/" + keys(test, 1).get(0), "Kitten-Copy-From: source");

          assertThat(copy.status()).as("%s", copy).isEqualTo(201);
          test.cluster().workers().forEach(worker -> awaitFiles(test, worker, 2));
          assertThat(sentBytes(test) - before).isLessThan(MIB / 10);
        });
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void slotsMoveOverThem(int copies) throws IOException {
    Scenario.play(
        directory,
        copies,
        3,
        test -> {
          assertStored(test, upload(test, test.worker(0), "large", MIB));
          test.awaitRest();
          // The value fits into the buffer, and then takes longer than the limit on silence.
          limitLines(test, 0.2);

          test.order("PUT", "/replicas?n=" + (4 - copies));

          test.await(
              "the move",
              () -> test.ask("GET", "/explain/large").json().path("copies").size() == 4 - copies);
          test.awaitRest();
          assertThat(test.ask("HEAD", "/kv/large").status()).isEqualTo(200);
        });
  }
}
