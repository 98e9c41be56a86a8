package io.kittenfs.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kittenfs.model.BucketName;
import io.kittenfs.model.Key;
import io.kittenfs.model.bucket.Usage;
import io.kittenfs.simulation.checks.Reply;
import io.kittenfs.store.maintenance.ImportSilence;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;

/** Compares the counters of the buckets of a cluster at rest with a list of its keys. */
record BucketCounters(SimulatedCluster cluster) {
  /** Enough for broken moves and writes without an answer to end, and to sweep their slots. */
  private static final long MAX_SECONDS = ImportSilence.MAX_SILENCE.plusSeconds(30).toSeconds();

  /** Gives a bucket a quota that is never reached, so that its writes are checked. */
  void limit(String bucket) {
    Reply reply =
        cluster
            .client()
            .ask(cluster.master(), "POST", "/kv:buckets/" + bucket + "?quota_bytes=100000000");
    assertThat(reply.status()).as("%s", reply).isEqualTo(201);
  }

  void check() {
    for (int second = 0; second < MAX_SECONDS && !counted().equals(listed()); second++) {
      cluster.client().pause(Duration.ofSeconds(1));
    }
    assertThat(counted()).as("the counters of the buckets").isNotEmpty().isEqualTo(listed());
  }

  private JsonNode get(String target) {
    Reply reply = cluster.client().ask(cluster.master(), "GET", target);
    assertThat(reply.status()).as("%s", reply).isEqualTo(200);
    return reply.json();
  }

  private Map<String, Usage> counted() {
    Map<String, Usage> all = new TreeMap<>();
    for (JsonNode bucket : get("/kv:buckets").path("buckets")) {
      JsonNode usage = bucket.path("usage");
      all.put(
          bucket.path("name").asText(),
          new Usage(
                  usage.path("objects").asLong(-1),
                  usage.path("bytes").asLong(),
                  usage.path("held_bytes").asLong(),
                  0)
              .minus(Usage.of(0, usage.path("upload_bytes").asLong())));
    }
    all.values().removeIf(Usage.ZERO::equals);
    return all;
  }

  private Map<String, Usage> listed() {
    Map<String, Usage> all = new TreeMap<>();
    for (JsonNode entry : get("/kv?limit=10000").path("keys")) {
      BucketName.of(Key.of(entry.path("key").asText()))
          .ifPresent(
              bucket -> all.merge(bucket, Usage.of(1, entry.path("size").asLong()), Usage::plus));
    }
    return all;
  }
}
