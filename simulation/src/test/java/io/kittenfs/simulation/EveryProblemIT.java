package io.kittenfs.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Streams;
import io.kittenfs.access.http.GuardedRoutes;
import io.kittenfs.model.cluster.ProblemType;
import io.kittenfs.simulation.checks.Reply;
import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Each type of problem appears in the events, the log, {@code kittenfs status}, the metric, and the
 * document that the console shows. {@code ProblemsOnTheOverviewIT} shows that in a browser, and
 * {@code AlertsIT} the alerts.
 */
class EveryProblemIT {
  private static final Pattern METRIC =
      Pattern.compile("(?m)^kittenfs_problems\\{type=\"(.+)\"} (\\d+)\\.0$");

  /** The types that the readers of another bucket must not see. */
  private static final ImmutableSet<ProblemType> PRIVATE =
      ImmutableSet.of(
          ProblemType.BUCKET_NEARLY_FULL,
          ProblemType.EVENTS_STUCK,
          ProblemType.EVENTS_LOST,
          ProblemType.LOCK_WITHOUT_QUOTA,
          ProblemType.PUBLIC_UPLOADS,
          ProblemType.NO_READ_EVENTS,
          ProblemType.IMPORT_UNPROVED,
          ProblemType.BACKUP_FAILED,
          ProblemType.BACKUP_LATE,
          ProblemType.BACKUP_INCOMPLETE,
          ProblemType.BACKUP_DAMAGED,
          ProblemType.BACKUP_REMOVAL_STOPPED,
          ProblemType.MINIO_FILES);

  @TempDir private Path directory;

  /** Somebody who asks one master with a token. */
  private record Reader(Scenario test, Host master, String token) {
    static Reader ofAll(Scenario test, Host master) {
      return new Reader(test, master, GuardedRoutes.SECRET);
    }

    static Reader of(Scenario test, Host master, String bucket) {
      Map<String, ?> request =
          Map.of("name", bucket, "rights", List.of("read"), "prefixes", List.of(bucket + "/"));
      Reply created = test.client().post(master, "/tokens", WireJson.text(request));
      return new Reader(test, master, created.json().required("token").asText());
    }

    Reply get(String route) {
      return test.client().ask(master, "GET", route, GuardedRoutes.bearer(token));
    }

    Optional<JsonNode> event(ProblemType type) {
      Reply reply = get("/events");
      return reply.status() == 200 ? find(type, reply.json().valueStream()) : Optional.empty();
    }

    Optional<JsonNode> inConsole(ProblemType type) {
      return find(
          type, Streams.stream(get("/").json().path(type.isWarning() ? "warnings" : "problems")));
    }

    private static Optional<JsonNode> find(ProblemType type, Stream<JsonNode> all) {
      return all.filter(it -> it.path("type").asText().equals(type.wireName())).findFirst();
    }

    Map<String, Integer> metric() {
      return METRIC
          .matcher(get("/metrics").text())
          .results()
          .collect(Collectors.toMap(it -> it.group(1), it -> Integer.valueOf(it.group(2))));
    }

    SimulatedCommands.Ended status(String option) {
      return new SimulatedCommands(test.client(), master.url(), token, test.cluster().clock())
          .attempt("status", option);
    }
  }

  private static String withoutNumbers(String text) {
    return text.replaceAll("[0-9]", "");
  }

  @ParameterizedTest
  @EnumSource
  void itAppearsEverywhere(ProblemType type) throws IOException {
    ProblemCases.Case row = ProblemCases.all().get(type);
    row.start()
        .play(
            directory,
            test -> {
              row.cause().run(test);
              // The second of three masters runs in all cases, and forwards or answers itself.
              List<Host> masters = test.cluster().masters();
              Reader admin = Reader.ofAll(test, masters.get(masters.size() / 2));
              // First, because the event must come although nobody asks for the problems.
              test.await("the event", Duration.ofMillis(100), () -> admin.event(type).isPresent());
              assertShown(admin, type);
              if (PRIVATE.contains(type)) {
                assertHidden(Reader.of(test, admin.master(), "other"), type);
              }
            });
  }

  private static void assertShown(Reader reader, ProblemType type) {
    JsonNode problem = reader.inConsole(type).orElseThrow();
    assertThat(reader.metric().get(type.wireName())).isPositive();
    SimulatedCommands.Ended status = reader.status(type.isWarning() ? "--details" : "--check");
    JsonNode cause =
        problem.path("secondary").asBoolean()
            ? reader
                .get("/problems")
                .json()
                .valueStream()
                .filter(it -> !it.has("secondary"))
                .findFirst()
                .orElseThrow()
            : problem;
    assertThat(withoutNumbers(status.output() + status.messages()))
        .contains(
            withoutNumbers(cause.path("text").asText() + " " + cause.path("remedy").asText()));
    if (type.isWarning()) {
      reader.test().await("a passing check", () -> reader.status("--check").exitCode() == 0);
    } else {
      assertThat(status.exitCode()).isNotZero();
    }
    JsonNode event = reader.event(type).orElseThrow();
    assertThat(event.path("level").asText()).isEqualTo(type.isWarning() ? "info" : "warn");
    assertThat(reader.test().journal().count("ProblemEvents - " + event.path("text").asText()))
        .isPositive();
  }

  private static void assertHidden(Reader reader, ProblemType type) {
    assertThat(reader.get("/events").json()).isNotEmpty();
    assertThat(reader.event(type)).isEmpty();
    assertThat(reader.inConsole(type)).isEmpty();
    assertThat(reader.get("/problems?warnings=true").text()).doesNotContain(type.wireName());
    assertThat(reader.metric()).containsEntry(type.wireName(), 0);
  }

  @Test
  void aStandbyShowsTheProblemOfABucketOnlyToItsReaders() throws IOException {
    ProblemType type = ProblemType.LOCK_WITHOUT_QUOTA;
    Scenario.playOnMachines(
        directory,
        1,
        test -> {
          ProblemCases.all().get(type).cause().run(test);
          Host standby = test.cluster().masters().get(2);
          assertShown(Reader.of(test, standby, ProblemCases.BUCKET), type);
          assertHidden(Reader.of(test, standby, "another"), type);
        });
  }

  @Test
  void theMetricIsZeroWithoutAProblemAndAbsentWhileThatIsUnknown() throws IOException {
    Scenario.play(
        directory,
        1,
        2,
        test -> {
          Reader admin = Reader.ofAll(test, test.cluster().master());
          test.order("POST", "/close");
          assertThat(admin.metric()).isEqualTo(Map.of("master-closed", 1));
          test.order("POST", "/");
          assertThat(test.ask("POST", "/kv:buckets/box?quota_objects=9").status()).isEqualTo(201);
          test.awaitRest();
          assertThat(admin.metric())
              .hasSize(ProblemType.values().length)
              .allSatisfy((type, count) -> assertThat(count).isZero());

          test.kill(1);
          test.pause(Duration.ofMinutes(1));
          assertThat(admin.metric())
              .containsEntry("worker-down", 1)
              .doesNotContainKeys("bucket-nearly-full", "disk-failed", "certificate-ends");

          test.start(1);
          test.await("the end", () -> !test.events("worker-down-ended").isEmpty());
        });
  }
}
