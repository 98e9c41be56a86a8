package io.kittenfs.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kittenfs.model.cluster.ProblemType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Prometheus fires an alert for each type of problem that needs a person, and for no warning. */
class AlertsIT {
  @TempDir private Path directory;

  /** Two masters report the problem for ten minutes. */
  private static String testOf(ProblemType type) {
    String firing =
        type.isWarning()
            ? "[]"
            : "[{labels: '{type=\"%s\"}', value: 1}]".formatted(type.wireName());
    return """
      - name: %1$s
        interval: 1m
        input_series:
          - {series: 'kittenfs_problems{instance="a", type="%1$s"}', values: 0 1x10 0}
          - {series: 'kittenfs_problems{instance="b", type="%1$s"}', values: 0 1x10 0}
        promql_expr_test:
          - {expr: '%2$s', eval_time: 2m, exp_samples: []}
          - {expr: '%2$s', eval_time: 7m, exp_samples: %3$s}
          - {expr: '%2$s', eval_time: 12m, exp_samples: []}
    """
        .formatted(
            type.wireName(),
            "count by (type) (ALERTS{alertname=\"KittenFSProblem\", alertstate=\"firing\"})",
            firing);
  }

  @Test
  void promtoolAgrees() throws Exception {
    assumeTrue(isInstalled(), "needs promtool");
    Files.copy(
        Repository.ROOT.resolve("docs/monitoring/alerts.yaml"), directory.resolve("alerts.yaml"));
    Path tests =
        Files.writeString(
            directory.resolve("tests.yaml"),
            Stream.of(ProblemType.values())
                .map(AlertsIT::testOf)
                .collect(Collectors.joining("", "rule_files: [alerts.yaml]\ntests:\n", "")));

    EndedProcess ended =
        EndedProcess.of(new ProcessBuilder("promtool", "test", "rules", tests.toString()));

    assertThat(ended.output()).contains("SUCCESS");
  }

  private static boolean isInstalled() throws InterruptedException {
    try {
      return new ProcessBuilder("promtool", "--version").start().waitFor() == 0;
    } catch (IOException e) {
      return false;
    }
  }
}
