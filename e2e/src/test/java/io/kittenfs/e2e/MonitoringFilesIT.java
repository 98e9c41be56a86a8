package io.kittenfs.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.kittenfs.e2e.dev.SharedCluster;
import io.kittenfs.simulation.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The nodes have all metrics that the alerts and the dashboard use. */
class MonitoringFilesIT {
  private static final Pattern NAME = Pattern.compile("kittenfs_[a-z_]+");
  private static final Path FILES =
      Path.of(System.getProperty("kittenfs.root", ".."), "docs", "monitoring");

  /** For the metrics of the HTTP server, which does not run in the simulation. */
  @RegisterExtension static final SharedCluster REAL = SharedCluster.withOneCopy();

  @TempDir private Path directory;

  private static Set<String> names(String text) {
    return NAME.matcher(text).results().map(MatchResult::group).collect(Collectors.toSet());
  }

  @Test
  void everyNameExists() throws IOException {
    String ofServer = REAL.get().worker(0).send("GET", "/metrics").text();
    Scenario.play(
        directory,
        3,
        3,
        test -> {
          String alerts = Files.readString(FILES.resolve("alerts.yaml"));
          String dashboard = Files.readString(FILES.resolve("grafana.json"));
          assertThat(new ObjectMapper().readTree(dashboard).path("panels")).isNotEmpty();
          assertThat(names(alerts + dashboard)).hasSizeGreaterThan(10);
          test.put("monitored/a", "x");
          assertThat(
                  test.client()
                      .ask(
                          test.cluster().nodes().get(0),
                          "PUT",
                          "/kv:buckets/monitored/quota?quota_bytes=9&quota_objects=9")
                      .status())
              .isEqualTo(204);

          String metrics =
              test.cluster().nodes().stream()
                  .map(node -> test.client().ask(node, "GET", "/metrics").text())
                  .collect(Collectors.joining());

          assertThat(metrics).containsPattern("log_batch_commands_count\\{log=\"groups\"} [1-9]");
          assertThat(names(metrics + ofServer)).containsAll(names(alerts + dashboard));
        });
  }
}
