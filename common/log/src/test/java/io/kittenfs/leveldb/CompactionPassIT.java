package io.kittenfs.leveldb;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.fixture.FilesBelow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A pass removes dead rows from the disk, in bounded steps, and changes no row. */
@ParameterizedClass
@EnumSource(names = {"NATIVE", "JAVA"})
class CompactionPassIT {
  private static final byte FAMILY = 'r';
  private static final String VALUE = "v".repeat(50_000);

  @Parameter private EngineChoice engine;
  @TempDir private Path directory;
  @AutoClose private Database database;

  @BeforeEach
  void open() throws IOException {
    database = TestDatabases.open(directory.resolve("db"), engine);
  }

  private void fill(int rows) throws IOException {
    for (int i = 0; i < rows; i++) {
      TestDatabases.put(database, "r" + i, VALUE);
    }
  }

  private void deleteEverySecond(int rows) throws IOException {
    Changes writes = new Changes();
    for (int i = 0; i < rows; i += 2) {
      writes.delete(TestDatabases.bytes("r" + i));
    }
    database.write(writes, false);
  }

  private int runPass() throws IOException {
    CompactionPass pass = new Compactor(database).newPass(FAMILY, 0.05);
    int steps = 1;
    while (!pass.step()) {
      steps++;
    }
    return steps;
  }

  /** The smaller number fits into the first table, which then has rows and their tombstones. */
  @ParameterizedTest
  @ValueSource(ints = {60, 1500})
  void deletedRowsLeaveTheDiskAndStayDeleted(int rows) throws IOException {
    TestDatabases.put(database, "r", "at the beginning of the range");
    TestDatabases.put(database, "s", "at its end");
    fill(rows);
    deleteEverySecond(rows);

    // The first and the last step have no range.
    long ranges = runPass() - 2L;

    assertThat(ranges).isGreaterThan(database.diskBytes() / Compactor.MAX_STEP_BYTES);

    assertThat(database.diskBytes()).isLessThan(rows * 30_000L);
    database.close();
    open();
    assertThat(TestDatabases.get(database, "r")).isEqualTo("at the beginning of the range");
    assertThat(TestDatabases.get(database, "s")).isEqualTo("at its end");
    for (int i = 0; i < rows; i++) {
      assertThat(TestDatabases.get(database, "r" + i)).isEqualTo(i % 2 == 0 ? null : VALUE);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 200, 1000})
  void withoutDeadRowsNothingIsWritten(int sharedKeyBytes) throws IOException {
    for (int i = 0; i < 3000; i++) {
      TestDatabases.put(database, "r" + "/".repeat(sharedKeyBytes) + i, "value");
    }
    database.close();
    open();
    List<Path> before = FilesBelow.list(directory);
    database.deadBytes().add(FAMILY, 1 << 30);

    runPass();

    assertThat(FilesBelow.list(directory)).containsExactlyInAnyOrderElementsOf(before);
    assertThat(database.deadBytes().of(FAMILY)).isLessThan(database.diskBytes() / 20);
  }

  @Test
  void tablesThatACursorKeptAreRemovedAfterIt() throws IOException {
    fill(60);
    deleteEverySecond(60);
    Compactor compactor = new Compactor(database);
    CompactionPass pass = compactor.newPass(FAMILY, 0.05);
    assertThat(pass.step()).isFalse();
    try (Cursor cursor = database.cursor()) {
      assertThat(pass.step()).isFalse();
      assertThat(compactor.isBlockedByCursor()).isTrue();
      assertThat(database.temporaryBytes()).isGreaterThan(30L * VALUE.length());
      assertThat(cursor.get(TestDatabases.bytes("r1"))).hasSize(VALUE.length());
    }
    assertThat(compactor.isBlockedByCursor()).isFalse();
    assertThat(pass.step()).isTrue();
    assertThat(database.diskBytes()).isLessThan(60 * 30_000L);
  }

  /** After a crash, the writes behind an empty log would be taken for damage. */
  @Test
  void aCompactionLeavesNoEmptyLogBehind() throws IOException {
    Path log = Files.createLink(directory.resolve("log"), LogFiles.newest(directory.resolve("db")));
    database.compact(KeyRange.ofFamily(FAMILY));
    assertThat(log).isNotEmptyFile();
  }
}
