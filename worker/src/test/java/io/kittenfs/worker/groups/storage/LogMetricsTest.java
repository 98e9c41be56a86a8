package io.kittenfs.worker.groups.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.leveldb.Database;
import io.kittenfs.leveldb.EngineChoice;
import io.kittenfs.leveldb.TestDatabases;
import io.kittenfs.log.CommandLog;
import io.kittenfs.log.CounterMachine;
import io.kittenfs.log.CounterMachine.Add;
import io.kittenfs.log.Fsync;
import io.kittenfs.log.LocalLog;
import io.kittenfs.tasks.SystemScheduler;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commits of logs are measured by duration and size. */
class LogMetricsTest {
  private final LogMetrics metrics = new LogMetrics();

  private HistogramDataPointSnapshot durations() {
    return point("kittenfs_log_commit_duration_seconds");
  }

  private HistogramDataPointSnapshot sizes() {
    return point("kittenfs_log_batch_commands");
  }

  private HistogramDataPointSnapshot point(String name) {
    return metrics.collect().stream()
        .filter(histogram -> histogram.getMetadata().getName().equals(name))
        .map(histogram -> ((HistogramSnapshot) histogram).getDataPoints().get(0))
        .findAny()
        .orElseThrow();
  }

  @Test
  void aValueIsInTheFirstBucketThatReachesIt() {
    metrics.of("own").committed(2, 1_000_000);
    metrics.of("own").committed(5000, 1_000_001);

    assertThat(durations().getLabels().get("log")).isEqualTo("own");
    assertThat(durations().getSum()).isEqualTo(0.002000001);
    assertThat(durations().getClassicBuckets().getUpperBound(1)).isEqualTo(0.001);
    assertThat(durations().getClassicBuckets().getCount(1)).isEqualTo(1);
    assertThat(durations().getClassicBuckets().getCount(2)).isEqualTo(1);
    assertThat(sizes().getSum()).isEqualTo(5002);
    assertThat(sizes().getClassicBuckets().getCount(1)).isEqualTo(1);
    assertThat(sizes().getClassicBuckets().getUpperBound(11)).isInfinite();
    assertThat(sizes().getClassicBuckets().getCount(11)).isEqualTo(1);
  }

  @Test
  void aLogTellsWhatItCommitsBeforeItAnswers(@TempDir Path directory) throws IOException {
    try (Database database = TestDatabases.open(directory, EngineChoice.AUTO);
        CommandLog log =
            new LocalLog(
                database,
                new CounterMachine(),
                Fsync.ALWAYS,
                "log",
                new SystemScheduler(),
                metrics.of("cluster"))) {
      log.submitAndWait(new Add(1));
      log.submitAndWait(new Add(1));
      assertThat(durations().getCount()).isEqualTo(2);
      assertThat(sizes().getSum()).isEqualTo(2);
    }
  }
}
