package io.kittenfs.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.log.LogPosition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** When a log is shortened, and how much is kept for members that are behind. */
class LogCompactionTest {
  private static final RatisSettings.Compaction SETTINGS =
      new RatisSettings.Compaction(100, 1000, Duration.ofMinutes(10), 1_000_000);

  /** The Ratis index of this entry is 80. */
  private static final LogPosition LAST = new LogPosition(1, 81);

  @TempDir private Path group;
  private final CopyInMemory copy = new CopyInMemory();
  private final Map<String, Long> commits = new HashMap<>();
  private final List<Long> purged = new ArrayList<>();
  private boolean isDiskFull;

  @BeforeEach
  void make() throws IOException {
    Files.createDirectory(group.resolve("current"));
    copy.committed(LAST);
    segment("log_0-19", 50);
  }

  private void segment(String name, int bytes) throws IOException {
    Files.write(group.resolve("current").resolve(name), new byte[bytes]);
  }

  private LogCompaction compaction(RatisSettings.Compaction settings) throws IOException {
    return new LogCompaction(
        settings, () -> isDiskFull, new SegmentFiles(group), copy, () -> commits, purged::add);
  }

  @Test
  void itIsDueAfterSoManyBytes() throws IOException {
    LogCompaction compaction = compaction(SETTINGS);
    compaction.onEntryApplied(LAST, 949);
    assertThat(purged).isEmpty();

    compaction.onEntryApplied(LAST, 1);
    assertThat(purged).containsExactly(79L);
    compaction.onEntryApplied(LAST, 999);
    assertThat(purged).hasSize(1);
  }

  @Test
  void whatWasThereAtTheStartCounts() throws IOException {
    segment("log_0-19", 600);
    segment("log_inprogress_20", 399);
    compaction(SETTINGS).onEntryApplied(LAST, 1);

    assertThat(purged).hasSize(1);
  }

  @Test
  void aMemberThatIsBehindFindsWhatItLacks() throws IOException {
    LogCompaction compaction = compaction(SETTINGS);
    commits.put("a", 70L);
    commits.put("b", 90L);
    compaction.onEntryApplied(LAST, 1000);
    commits.put("a", 75L);
    compaction.onEntryApplied(LAST, 1000);

    compaction.onEntryApplied(LAST, 1000);

    // One more entry is kept, because the leader names it when it sends the next one.
    assertThat(purged).containsExactly(69L, 74L);
  }

  @Test
  void noMoreIsKeptForItThanThereIsRoom() throws IOException {
    segment("log_0-19", 400);
    segment("log_20-39", 400);
    segment("log_40-59", 400);
    segment("log_inprogress_60", 400);
    commits.put("a", 5L);
    compaction(new RatisSettings.Compaction(100, 1000, Duration.ofMinutes(10), 1300))
        .onEntryApplied(LAST, 1);

    assertThat(purged).containsExactly(19L);
  }

  @Test
  void whatRatisHasNotAppliedStaysThoughTheDatabaseHasIt() throws IOException {
    compaction(SETTINGS).onEntryApplied(new LogPosition(1, 41), 1000);

    assertThat(purged).containsExactly(39L);
  }

  @Test
  void nothingIsDoneWhileEveryFileIsNeeded() throws IOException {
    commits.put("a", 15L);
    LogCompaction compaction = compaction(SETTINGS);
    compaction.compact(LAST);
    assertThat(purged).isEmpty();
    commits.put("a", 80L);
    compaction.compact(LAST);
    assertThat(purged).containsExactly(79L);
  }

  @Test
  void aFullDiskKeepsOnlyTwoFilesForAnAbsentMember() throws IOException {
    segment("log_20-39", 100);
    segment("log_40-59", 100);
    segment("log_inprogress_60", 100);
    commits.put("a", 5L);
    LogCompaction compaction = compaction(SETTINGS);
    compaction.compact(LAST);
    assertThat(purged).isEmpty();
    isDiskFull = true;
    compaction.compact(LAST);
    assertThat(purged).containsExactly(39L);
  }

  @Test
  void smallFilesStay() throws IOException {
    segment("log_0-19", 49);
    compaction(SETTINGS).compact(LAST);
    assertThat(purged).isEmpty();
  }
}
