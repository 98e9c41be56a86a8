package io.kittenfs.leveldb;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** Removing replaced tables writes, so it is due only if it can free space. */
@ParameterizedClass
@EnumSource(names = {"NATIVE", "JAVA"})
class ReplacedTablesTest {
  private static final KeyRange ROWS = KeyRange.ofFamily((byte) 'r');

  @Parameter private EngineChoice engine;
  @TempDir private Path directory;
  @AutoClose private Database database;
  private ReplacedTables replaced;

  @BeforeEach
  void fill() throws IOException {
    database = TestDatabases.open(directory.resolve("db"), engine);
    replaced = new ReplacedTables(database, new Compactor(database));
    for (int i = 0; i < 60; i++) {
      TestDatabases.put(database, "r" + i, "v".repeat(50_000));
    }
    database.compact(ROWS);
  }

  @Test
  void notWithoutSuchTables() {
    assertThat(replaced.hasRemovableTables()).isFalse();
    assertThat(replaced.hasRemovableTables()).isFalse();
  }

  @Test
  void notBeforeTheirCursorIsClosed() throws IOException {
    try (Cursor cursor = database.cursor()) {
      database.compact(ROWS);
      assertThat(replaced.hasRemovableTables()).isFalse();
      assertThat(replaced.hasRemovableTables()).isFalse();
      assertThat(cursor.next()).isTrue();
    }
    assertThat(replaced.hasRemovableTables()).isTrue();
    replaced.remove();
    assertThat(database.temporaryBytes()).isZero();
  }

  @Test
  void onlyOnceForAFileThatLevelDbDoesNotRemove() throws IOException {
    Path foreign = Files.write(directory.resolve("db/copy.sst"), new byte[2 << 20]);
    assertThat(replaced.hasRemovableTables()).isFalse();
    assertThat(replaced.hasRemovableTables()).isTrue();
    replaced.remove();
    assertThat(foreign).exists();
    assertThat(replaced.hasRemovableTables()).isFalse();
    assertThat(replaced.hasRemovableTables()).isFalse();
  }
}
