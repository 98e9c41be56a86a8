package io.kittenfs.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.Maps;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.kittenfs.access.http.GuardedRoutes;
import io.kittenfs.api.ListingEntry;
import io.kittenfs.api.VersionEntry;
import io.kittenfs.api.internal.KeyPage;
import io.kittenfs.simulation.checks.Reply;
import io.kittenfs.wire.BucketInfo;
import io.kittenfs.wire.HistoryPage;
import io.kittenfs.wire.WireJson;
import io.kittenfs.worker.registration.CautiousClock;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;

/**
 * Runs a simulated store with its secret, and looks at it. It repeats a request that is refused for
 * the moment.
 */
final class Operator {
  private final Scenario test;
  private Duration ahead;

  /** Starts workers whose clocks are this far ahead. */
  Operator(SimulatedCluster cluster, int workers, Duration ahead) {
    this.test = new Scenario(cluster);
    this.ahead = ahead;
    cluster.master().setClockError(ahead);
    IntStream.range(0, workers).forEach(any -> addWorker());
    test.awaitRest();
  }

  Scenario test() {
    return test;
  }

  Duration ahead() {
    return ahead;
  }

  Instant now() {
    return test.cluster().clock().instant().plus(ahead).truncatedTo(ChronoUnit.MILLIS);
  }

  /** Commands with the secret as their token. */
  SimulatedCommands commands() {
    return new SimulatedCommands(
        test.client(), test.cluster().master().url(), GuardedRoutes.SECRET, this::now);
  }

  void addWorker() {
    test.cluster().addWorker().setClockError(ahead);
  }

  /** Makes all clocks wrong by so much. */
  void setClockError(Duration error) {
    test.cluster().nodes().forEach(node -> node.setClockError(ahead.plus(error)));
  }

  /** Sets all clocks forward, and confirms the time. */
  void letPass(Duration time) throws IOException {
    ahead = ahead.plus(time);
    setClockError(Duration.ZERO);
    for (Host worker : test.cluster().workers()) {
      Files.writeString(
          worker.disk().data().resolve(CautiousClock.CONFIRMED_TIME_FILE), now().toString());
    }
    test.pause(Duration.ofSeconds(4));
  }

  /** Leaves each disk a byte less than must stay free. */
  void fillDisks() {
    test.cluster().workers().forEach(worker -> worker.disk().leave(SimulatedDisk.MIN_FREE - 1));
  }

  void enlargeDisks() {
    test.cluster().workers().forEach(worker -> worker.disk().enlarge());
  }

  /** Sends a request that may be repeated. */
  @CanIgnoreReturnValue
  Reply send(String method, String target) {
    AtomicReference<Reply> reply = new AtomicReference<>();
    test.await(
        "an answer to " + method + " " + target,
        () -> {
          reply.set(test.client().exchange(test.cluster().master().url(), method, target, ""));
          return !Set.of(0, 503, 504).contains(reply.get().status());
        });
    return reply.get();
  }

  <T> T read(String target, Class<T> type) {
    Reply reply = send("GET", target);
    assertThat(reply.status()).as("%s: %s", target, reply).isEqualTo(200);
    try {
      return WireJson.read(reply.text().getBytes(StandardCharsets.UTF_8), type);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the answer that creates a token. */
  JsonNode token(String name, List<String> rights, List<String> prefixes) {
    Reply reply =
        test.client()
            .post(
                test.cluster().master(),
                "/tokens",
                WireJson.text(
                    prefixes.isEmpty()
                        ? Map.of("name", name, "rights", rights)
                        : Map.of("name", name, "rights", rights, "prefixes", prefixes)));
    assertThat(reply.status()).as("%s", reply).isEqualTo(201);
    return reply.json();
  }

  /** The present objects of a bucket, by key. */
  Map<String, ListingEntry> objects(String bucket) {
    return Maps.uniqueIndex(
        read("/kv?prefix=" + bucket + "/", KeyPage.class).keys(), ListingEntry::key);
  }

  List<VersionEntry> history(String bucket) {
    return page(bucket, "").versions();
  }

  HistoryPage at(String bucket, Instant time) {
    return page(bucket, "&at=" + time);
  }

  private HistoryPage page(String bucket, String query) {
    HistoryPage page =
        read("/kv:versions?limit=1000&prefix=" + bucket + "/" + query, HistoryPage.class);
    assertThat(page.next()).isNull();
    return page;
  }

  BucketInfo bucket(String name) {
    return read("/kv:buckets/" + name, BucketInfo.class);
  }
}
