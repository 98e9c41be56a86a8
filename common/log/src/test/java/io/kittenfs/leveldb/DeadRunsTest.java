package io.kittenfs.leveldb;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Lists;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Only many deleted rows in a row are a run. */
class DeadRunsTest {

  private static final int ROWS = 40_000;

  @AutoClose private Database database;

  private static byte[] key(int number) {
    return TestDatabases.bytes("n%05d".formatted(number));
  }

  @BeforeEach
  void fill(@TempDir Path directory) throws IOException {
    database = TestDatabases.open(directory.resolve("db"), EngineChoice.AUTO);
    database.deadRuns().watch((byte) 'n');
    Changes rows = new Changes();
    IntStream.range(0, ROWS).forEach(number -> rows.put(key(number), new byte[0]));
    database.write(rows, false);
  }

  private void delete(IntStream numbers) throws IOException {
    for (List<Integer> some : Lists.partition(numbers.boxed().toList(), 100)) {
      Changes rows = new Changes();
      some.forEach(number -> rows.delete(key(number)));
      database.write(rows, false);
    }
  }

  @Test
  void scatteredOnesAreNone() throws IOException {
    delete(IntStream.range(0, ROWS).filter(number -> number % 1_000 > 0));
    assertThat(database.deadRuns().takeNewRuns()).isEmpty();
    assertThat(database.deadRuns().hasNewSamples()).isFalse();
  }

  @Test
  void aRunIsTakenOnceAndEndsAtTheNextLiveRow() throws IOException {
    delete(IntStream.range(10_000, 20_000));
    List<KeyRange> runs = database.deadRuns().takeNewRuns();
    assertThat(runs).hasSize(1);
    assertThat(Arrays.compareUnsigned(runs.get(0).from(), key(10_700))).isNegative();
    assertThat(runs.get(0).to()).isEqualTo(key(20_000));
    assertThat(database.deadRuns().takeNewRuns()).isEmpty();

    Compactor compactor = new Compactor(database);
    compactor.flush();
    long before = compactor.tableBytes(runs.get(0));
    for (CompactionPass pass = compactor.newPass(runs.get(0)); !pass.step(); ) {
      assertThat(database.get(key(20_000))).isNotNull();
    }
    assertThat(compactor.tableBytes(runs.get(0))).isLessThan(before / 10);
  }
}
