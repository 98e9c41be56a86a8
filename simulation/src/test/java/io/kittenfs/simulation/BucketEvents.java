package io.kittenfs.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.MapDifference;
import com.google.common.collect.Maps;
import io.kittenfs.cluster.RemoteRules;
import io.kittenfs.model.bucket.Setting;
import io.kittenfs.model.bucket.SettingsChange;
import io.kittenfs.s3.operations.ObjectFields;
import io.kittenfs.s3.rules.NotificationConfiguration;
import io.kittenfs.simulation.checks.Reply;
import io.kittenfs.wire.WireJson;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Sends the events of some buckets to the {@link SimulatedReceiver}, and compares them with the
 * objects.
 */
record BucketEvents(SimulatedCluster cluster, List<String> buckets) {
  /** Longer than the pause of a sender and an outage of the receiver together. */
  private static final int SECONDS_TO_CATCH_UP = 120;

  void begin() {
    Scenario test = new Scenario(cluster);
    for (String bucket : buckets) {
      String change =
          WireJson.text(
              SettingsChange.of(bucket)
                  .set(
                      Setting.EVENTS,
                      NotificationConfiguration.parse(
                          SimulatedReceiver.RULE.getBytes(StandardCharsets.UTF_8))));
      test.await(
          "the rule of " + bucket,
          () -> cluster.client().post(cluster.master(), RemoteRules.PATH, change).status() == 204);
    }
  }

  /** Fails unless the last event of each key comes to match its state. */
  void check() {
    SimulatedReceiver receiver = cluster.network().receiver();
    receiver.setUnreliable(false);
    for (int second = 0; second < SECONDS_TO_CATCH_UP; second++) {
      if (objects().equals(Optional.of(receiver.objects()))) {
        return;
      }
      cluster.client().pause(Duration.ofSeconds(1));
    }
    assertThat(Maps.difference(receiver.objects(), objects().orElseThrow()))
        .as("events and objects; %s", cluster.client().ask(cluster.master(), "GET", "/problems"))
        .matches(MapDifference::areEqual);
  }

  private Optional<Map<String, String>> objects() {
    Map<String, String> etags = new TreeMap<>();
    for (String bucket : buckets) {
      Reply list =
          cluster.client().ask(cluster.master(), "GET", "/kv?limit=10000&prefix=" + bucket + "/");
      if (list.status() != 200) {
        return Optional.empty();
      }
      for (JsonNode entry : list.json().path("keys")) {
        etags.put(
            entry.path("key").asText(),
            ObjectFields.etag(
                    entry.path(entry.has("md5") ? "md5" : "parts_md5").textValue(),
                    entry.path("etag").asText())
                .replace("\"", ""));
      }
    }
    return Optional.of(etags);
  }
}
