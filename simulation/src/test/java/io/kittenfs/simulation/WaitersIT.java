package io.kittenfs.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.simulation.checks.Reply;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A read with {@code ?wait=} is answered when its key changes, whatever happens to its owner
 * meanwhile.
 */
class WaitersIT {
  @TempDir private Path directory;

  private static CompletableFuture<Reply> waiter(
      Scenario test, int worker, String key, String... headers) {
    // Longer than the client waits, so only a change can end it.
    CompletableFuture<Reply> reply =
        CompletableFuture.supplyAsync(
            () -> test.ask(worker, "GET", "/kv/" + key + "?wait=1m", headers),
            test.cluster().test().threads("waiter"));
    test.pause(Duration.ofSeconds(1));
    assertThat(reply).isNotDone();
    return reply;
  }

  private static Reply soon(Scenario test, CompletableFuture<Reply> reply) {
    test.pause(Duration.ofSeconds(2));
    assertThat(reply).isDone();
    return reply.join();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void forAValueAChangeAndAnExpiry(int worker) throws IOException {
    Scenario.play(
        directory,
        1,
        2,
        test -> {
          Reply nothing = test.ask(worker, "GET", "/kv/a?wait=2");
          assertThat(nothing.status()).isEqualTo(404);
          assertThat(nothing.header("Kitten-Wait-Ms")).isEqualTo("2000");
          assertThat(test.ask(worker, "GET", "/kv/a?wait=6m").status()).isEqualTo(400);
          CompletableFuture<Reply> first = waiter(test, worker, "a");
          test.put("a", "one");
          String known = "If-None-Match: " + soon(test, first).header("ETag");
          assertThat(test.ask(worker, "GET", "/kv/a?wait=1s", known).status()).isEqualTo(304);
          CompletableFuture<Reply> second = waiter(test, worker, "a", known);
          test.put("a", Scenario.LARGE);
          assertThat(soon(test, second).text()).hasSameSizeAs(Scenario.LARGE);
          CompletableFuture<Reply> third =
              waiter(test, worker, "a", "If-None-Match: " + second.join().header("ETag"));
          test.ask("PATCH", "/kv/a?ttl=100ms");
          assertThat(soon(test, third).status()).isEqualTo(404);
        });
  }

  @Test
  void acrossAnElection() throws IOException {
    Scenario.play(
        directory,
        3,
        3,
        test -> {
          String key = test.keyOf(0);
          CompletableFuture<Reply> reply = waiter(test, 1, key);
          test.kill(0);
          test.put(key, "meow");
          assertThat(soon(test, reply).text()).isEqualTo("meow");
        });
  }

  @Test
  void acrossAMove() throws IOException {
    Scenario.play(
        directory,
        1,
        2,
        test -> {
          String key = test.keyOf(0);
          CompletableFuture<Reply> reply = waiter(test, 0, key);
          test.order("POST", "/workers/0/drain");
          test.await(
              "the move",
              () -> test.ask("GET", "/explain/" + key).json().at("/owner/index").asInt() == 1);
          test.put(key, "meow");
          assertThat(soon(test, reply).text()).isEqualTo("meow");
        });
  }
}
