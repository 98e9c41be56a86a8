package io.kittenfs.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.cluster.RemoteRules;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Rules of expiry cover existing keys, outlive their master, and stop acting when they are removed.
 */
class ExpiryRulesIT {
  private static final String RULE =
      """
      {"scope": "box/", "expiries": [
        {"id": "a", "prefix": "box/tmp/", "days": 7, "enabled": true, "in_filter": true},
        {"id": "b", "prefix": "box/", "days": 1, "enabled": false, "in_filter": true}]}""";

  @TempDir private Path directory;

  /** The simulation begins on the first day of 2020. */
  private static void put(Scenario test, String key, int daysAgo) {
    assertThat(
            test.client()
                .put(
                    test.worker(2),
                    key + "?modified_at=2019-12-" + (32 - daysAgo) + "T00:00:00Z",
                    "x")
                .status())
        .isEqualTo(201);
  }

  private static List<String> keys(Scenario test) {
    return test.ask(2, "GET", "/kv?prefix=box/&limit=1000").json().findValuesAsText("key");
  }

  private static void set(Scenario test, String rules) {
    assertThat(
            test.client().post(test.cluster().masters().get(2), RemoteRules.PATH, rules).status())
        .isEqualTo(204);
  }

  @Test
  void theNextMasterGoesOn() throws IOException {
    Scenario.playOnMachines(
        directory,
        3,
        test -> {
          List<String> staying = List.of("box/old", "box/tmp/young");
          put(test, "box/old", 8);
          put(test, "box/tmp/young", 6);
          put(test, "box/tmp/old", 8);
          set(test, RULE);
          test.await("expiry", () -> keys(test).equals(staying));
          test.await(
              "an event",
              () -> test.ask("GET", "/events").text().contains("box/tmp/ deleted 1 key"));
          assertThat(test.ask("POST", "/kv:undo/box/tmp/old").status()).isEqualTo(200);
          test.cluster().crash(test.cluster().master(), true);
          test.await("expiry by another master", () -> keys(test).equals(staying));
        });
  }

  @Test
  void aRemovedRuleStopsInTheMiddleOfItsKeys() throws IOException {
    Scenario.playOnMachines(
        directory,
        3,
        test -> {
          IntStream.range(0, 600).forEach(key -> put(test, "box/tmp/" + key, 8));
          set(test, RULE);
          test.await(
              "the first deletion",
              Duration.ofMillis(10),
              () -> test.ask(2, "GET", "/kv/box/tmp/0").status() == 404);
          set(test, "{\"scope\": \"box/\", \"expiries\": []}");
          test.pause(Duration.ofSeconds(70));
          assertThat(keys(test)).hasSizeBetween(1, 599);
        });
  }
}
