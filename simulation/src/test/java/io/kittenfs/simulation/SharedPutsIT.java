package io.kittenfs.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.hash.Hashing;
import io.kittenfs.cluster.KeyCallsJson;
import io.kittenfs.http.Query;
import io.kittenfs.simulation.checks.Reply;
import io.kittenfs.wire.KvProtocol;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Puts that a node forwards in one request behave as if each had been sent alone. */
class SharedPutsIT {
  private static final int CLIENTS = 40;
  private static final Duration LONG = Duration.ofSeconds(20);
  private static final String IF_ABSENT = "If-None-Match: *";

  @TempDir private Path directory;

  /** The keys of each request with puts that the master has sent. */
  private final List<List<String>> forwarded = new ArrayList<>();

  private Runnable onSharedRequest;

  private void play(Scenario.Steps steps) throws IOException {
    Scenario.playWithOneGroup(
        directory,
        test -> {
          forwarded.clear();
          onSharedRequest = () -> {};
          test.cluster().network().observe(request -> note(test, request));
          steps.run(test);
        });
  }

  private void note(Scenario test, SimulatedRequest request) {
    if (!request.isSentBy(test.cluster().master())) {
      return;
    }
    if (request.getPath().equals(KvProtocol.MANY_VALUES_ROUTE)) {
      forwarded.add(
          KeyCallsJson.readCalls(request.smallBody()).stream()
              .map(call -> call.key().text())
              .toList());
      Runnable once = onSharedRequest;
      onSharedRequest = () -> {};
      once.run();
    } else if (request.getMethod().equals("PUT")) {
      new Query(request.getQuery()).get("key").map(List::of).ifPresent(forwarded::add);
    }
  }

  private List<String> keysOfFirstSharedRequest() {
    return forwarded.stream().filter(keys -> keys.size() > 1).findFirst().orElseThrow();
  }

  private List<String> forwardedKeys() {
    return forwarded.stream().flatMap(List::stream).toList();
  }

  /** Starts clients. Each first gets a slow answer, so that the master expects its next put. */
  private static List<CompletableFuture<Reply>> begin(Scenario test, IntFunction<Reply> client) {
    test.worker(leader(test)).process().freeze(Duration.ofMillis(500));
    Executor threads = test.cluster().test().threads("client");
    return IntStream.range(0, CLIENTS)
        .mapToObj(i ->
            CompletableFuture.supplyAsync(
                () -> {
                  var _ = put(test, "before/" + i, "");
                  return client.apply(i);
                },
                threads))
        .toList();
  }

  private static List<Reply> atOnce(Scenario test, IntFunction<Reply> client) {
    return begin(test, client).stream().map(test.cluster().test()::join).toList();
  }

  private static Reply put(Scenario test, String key, String value, String... headers) {
    return test.client().put(test.cluster().master(), key, value, headers);
  }

  /** Creates a key of the client's own. If this were stored twice, it would fail with a 412. */
  private static Reply create(Scenario test, int client) {
    return put(test, "k" + client, "v" + client, IF_ABSENT);
  }

  private static int leader(Scenario test) {
    return test.ask("GET", "/explain/k0").json().at("/owner/index").asInt();
  }

  private static String digestOf(String value) {
    byte[] digest = Hashing.sha256().hashString(value, StandardCharsets.UTF_8).asBytes();
    return "Repr-Digest: sha-256=:" + Base64.getEncoder().encodeToString(digest) + ":";
  }

  /** Sends one of several kinds of put. Keys with an even number exist. */
  private static Reply putOfAnyKind(Scenario test, String folder, int client) {
    String key = folder + client;
    String value = "v".repeat(client);
    return switch (client / 2 % 7) {
      case 0 -> put(test, key, value, IF_ABSENT);
      case 1 -> put(test, key, value, "If-Match: *");
      case 2 -> put(test, key, value, digestOf(value));
      case 3 -> put(test, key, value, digestOf("another value"));
      case 4 -> put(test, key, value, "Kitten-MD5: wanted", "Cache-Control: max-age=" + client);
      case 5 -> put(test, key + "?ttl=1h", value);
      default -> put(test, key, value, "Idempotency-Key: " + key);
    };
  }

  /** What a client sees of a put and of its key afterwards, without names and times. */
  private static List<Object> effect(Scenario test, String key, Reply put) {
    Reply read = test.ask("GET", "/kv/" + key);
    return Arrays.asList(
        put.status(),
        put.header("Kitten-MD5"),
        put.json().path("size"),
        put.json().hasNonNull("expires_at"),
        Objects.equals(put.header("ETag"), read.header("ETag")),
        read.status() == 200 ? read.text() : read.status(),
        read.header("Cache-Control"));
  }

  @Test
  void eachPutHasTheOutcomeThatItHasAlone() throws IOException {
    play(test -> {
      for (int client = 0; client < CLIENTS; client += 2) {
        test.put("alone/" + client, "old");
        test.put("together/" + client, "old");
      }
      List<Reply> alone =
          IntStream.range(0, CLIENTS).mapToObj(i -> putOfAnyKind(test, "alone/", i)).toList();
      assertThat(forwarded).as("the requests of one client").allMatch(keys -> keys.size() == 1);

      List<Reply> together = atOnce(test, client -> putOfAnyKind(test, "together/", client));

      assertThat(keysOfFirstSharedRequest()).allMatch(key -> key.startsWith("together/"));
      assertThat(together).map(Reply::status).containsOnly(200, 201, 400, 412);
      for (int i = 0; i < CLIENTS; i++) {
        assertThat(effect(test, "together/" + i, together.get(i)))
            .isEqualTo(effect(test, "alone/" + i, alone.get(i)));
      }
    });
  }

  @Test
  void oneOfManyCreatesAKey() throws IOException {
    play(test -> {
      List<Reply> replies = atOnce(test, client -> put(test, "k", "v" + client, IF_ABSENT));

      List<Integer> statuses = replies.stream().map(Reply::status).toList();
      assertThat(keysOfFirstSharedRequest()).containsOnly("k");
      assertThat(statuses).containsOnly(201, 412).containsOnlyOnce(201);
      assertThat(test.ask("GET", "/kv/k").text()).isEqualTo("v" + statuses.indexOf(201));
    });
  }

  @Test
  void aLostAnswerLeavesItsPutsUnknownAndRepeatsNone() throws IOException {
    play(test -> {
      Host leader = test.worker(leader(test));
      onSharedRequest = () -> test.cluster().network().cut(leader, test.cluster().master(), LONG);

      List<Reply> replies = atOnce(test, client -> create(test, client));

      assertRepliesAreTrue(test, replies);
      for (String key : keysOfFirstSharedRequest()) {
        assertThat(replyFor(key, replies).status()).isEqualTo(504);
        assertThat(forwardedKeys()).containsOnlyOnce(key);
        assertThat(test.ask("GET", "/kv/" + key).status()).isEqualTo(200);
      }
    });
  }

  @ParameterizedTest
  @ValueSource(strings = {"killed", "cut off", "stopped"})
  void answersAreTrueIfTheLeaderChanges(String fault) throws IOException {
    play(test -> {
      int leader = leader(test);
      SimulatedCluster cluster = test.cluster();
      CompletableFuture<Void> begun = new CompletableFuture<>();
      onSharedRequest = () -> begun.complete(null);

      List<CompletableFuture<Reply>> replies = begin(test, client -> create(test, client));
      cluster.test().join(begun);
      test.pause(cluster.simulator().between(0, 2));
      switch (fault) {
        case "killed" -> test.kill(leader);
        case "stopped" -> test.stop(leader);
        default -> cluster.isolate(test.worker(leader), LONG);
      }
      test.await("another leader", () -> leader(test) != leader);
      if (!test.worker(leader).isServing()) {
        test.start(leader);
      }

      assertRepliesAreTrue(test, replies.stream().map(cluster.test()::join).toList());
    });
  }

  @Test
  void putsThatAFormerLeaderRefusesReachTheNextOne() throws IOException {
    play(test -> {
      Host leader = test.worker(leader(test));
      onSharedRequest = () -> leader.process().freeze(Duration.ofSeconds(5));

      List<Reply> replies = atOnce(test, client -> create(test, client));

      assertRepliesAreTrue(test, replies);
      for (String key : keysOfFirstSharedRequest()) {
        assertThat(replyFor(key, replies).status()).isEqualTo(201);
        assertThat(forwardedKeys()).filteredOn(key::equals).hasSizeGreaterThan(1);
      }
    });
  }

  @Test
  void noPutWaitsForTheAnswerOfAStalledLeader() throws IOException {
    play(test -> {
      Host leader = test.worker(leader(test));
      CompletableFuture<Void> stalled = new CompletableFuture<>();
      onSharedRequest =
          () -> {
            leader.process().freeze(Duration.ofMillis(600));
            stalled.complete(null);
          };
      List<CompletableFuture<Reply>> replies = begin(test, client -> create(test, client));
      test.cluster().test().join(stalled);

      CompletableFuture<Reply> late =
          CompletableFuture.supplyAsync(
              () -> put(test, "late", ""), test.cluster().test().threads("client"));
      test.pause(Duration.ofMillis(500));

      assertThat(forwardedKeys()).contains("late");
      assertThat(replyFor(keysOfFirstSharedRequest().getFirst(), replies)).isNotDone();
      assertThat(test.cluster().test().join(late).status()).isEqualTo(201);
      assertRepliesAreTrue(test, replies.stream().map(test.cluster().test()::join).toList());
    });
  }

  private static <T> T replyFor(String createdKey, List<T> replies) {
    return replies.get(Integer.parseInt(createdKey.substring(1)));
  }

  /** Checks that each created key exists, and that no refused one does. */
  private static void assertRepliesAreTrue(Scenario test, List<Reply> replies) {
    test.awaitRest();
    for (int client = 0; client < CLIENTS; client++) {
      Reply put = replies.get(client);
      Reply read = test.ask("GET", "/kv/k" + client);
      assertThat(put.status()).as("%s", put).isIn(201, 503, 504);
      if (put.status() == 201) {
        assertThat(read.text()).isEqualTo("v" + client);
        assertThat(read.header("ETag")).isEqualTo(put.header("ETag"));
      } else if (put.status() == 503) {
        assertThat(read.status()).isEqualTo(404);
      }
    }
  }
}
