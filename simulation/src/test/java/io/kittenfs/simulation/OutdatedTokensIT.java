package io.kittenfs.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kittenfs.access.http.GuardedRoutes;
import io.kittenfs.simulation.checks.S3Requests;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A node that may have missed the deletion of a token or a public folder serves neither. */
class OutdatedTokensIT {
  private static final Duration LIMIT = Duration.ofSeconds(15);
  private static final Duration LONG = Duration.ofHours(1);
  private static final String STALE = "?consistency=stale&max_stale=1h";
  private static final String PUBLIC_FOLDER = "/kv:public?prefix=site/";

  @TempDir private Path directory;

  /** A token and a public folder, each with an object whose owner is one worker. */
  private record Rights(Scenario test, JsonNode token, String secret, String page) {
    static Rights grant(Scenario test, int worker) {
      JsonNode token =
          new Operator(test.cluster(), 0, Duration.ZERO)
              .token("reader", List.of("read"), List.of());
      boolean hasOneCopy = test.members().isEmpty();
      Rights rights =
          new Rights(
              test,
              token,
              hasOneCopy ? test.keyOf(worker, "box/") : "box/a",
              hasOneCopy ? test.keyOf(worker, "site/") : "site/a");
      test.put(rights.secret, "x");
      test.put(rights.page, "x");
      assertThat(test.ask("PUT", PUBLIC_FOLDER).status()).isBetween(200, 204);
      return rights;
    }

    void revokeAt(Host master) {
      String path = "/tokens/" + token.path("id").asText();
      assertThat(test.client().ask(master, "DELETE", path).status()).isEqualTo(204);
      // This waits in vain for the worker that is away.
      assertThat(test.client().ask(master, "DELETE", PUBLIC_FOLDER).status())
          .isIn(200, 204, 503, 504, 0);
    }

    List<Integer> statusesAt(Host node) {
      String bearer = GuardedRoutes.bearer(token.path("token").asText());
      return List.of(
          test.client().ask(node, "GET", "/kv/" + secret + STALE, bearer).status(),
          test.client().ask(node, "GET", "/map", bearer).status(),
          test.client().visit(node, "/kv/" + page).status());
    }

    int statusOfS3(Host node) {
      return new S3Requests(new SimulatedAccess(test.cluster()), token)
          .send(node.url().toString(), "GET", "/" + secret, "", Map.of())
          .reply()
          .status();
    }
  }

  @ParameterizedTest
  @CsvSource({"1, false", "1, true", "3, false", "3, true"})
  void aMachineThatIsCutOff(int copies, boolean restarts) throws IOException {
    Scenario.playOnMachines(
        directory,
        copies,
        test -> {
          Rights rights = Rights.grant(test, 2);
          List<Host> machine = test.cluster().machineOf(test.worker(2));
          machine.forEach(node -> assertThat(rights.statusesAt(node)).containsOnly(200));

          test.cluster().isolateMachine(test.worker(2), LONG);
          test.pause(LIMIT);
          machine.forEach(node -> assertThat(rights.statusesAt(node)).containsOnly(503));
          rights.revokeAt(test.cluster().acting().orElse(test.cluster().master()));
          if (restarts) {
            machine.forEach(node -> test.cluster().crash(node, false));
            machine.forEach(Host::start);
            test.pause(Duration.ofSeconds(6));
          }
          for (Host node : machine) {
            assertThat(rights.statusesAt(node)).containsOnly(503);
            assertThat(rights.statusOfS3(node)).isEqualTo(503);
            assertThat(test.client().ask(node, "GET", "/map").status())
                .as("with the store's secret")
                .isEqualTo(200);
          }

          test.cluster().network().heal();
          test.awaitRest();
          machine.forEach(node -> assertThat(rights.statusesAt(node)).containsOnly(401));
        });
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void mostWorkersGoOnWithoutAMaster(int copies) throws IOException {
    Scenario.play(
        directory,
        copies,
        3,
        test -> {
          Rights rights = Rights.grant(test, 0);
          test.awaitRest();
          test.cluster().crash(test.cluster().master(), false);
          test.cluster().isolate(test.worker(2), LONG);
          test.pause(LIMIT);

          for (int second = 0; second < 30; second++) {
            assertThat(rights.statusesAt(test.worker(0))).containsOnly(200);
            test.pause(Duration.ofSeconds(1));
          }
        });
  }

  @Test
  void aWorkerLearnsFromTheOthersThatItHasMissedAChange() throws IOException {
    Scenario.play(
        directory,
        1,
        3,
        test -> {
          Rights rights = Rights.grant(test, 0);
          test.stop(0);
          rights.revokeAt(test.cluster().master());
          test.cluster().crash(test.cluster().master(), false);
          test.start(0);

          for (int second = 0; second < 20; second++) {
            assertThat(rights.statusesAt(test.worker(0))).containsOnly(503);
            test.pause(Duration.ofSeconds(1));
          }
        });
  }
}
