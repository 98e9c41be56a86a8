package io.kittenfs.leveldb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kittenfs.error.KittenException;
import io.kittenfs.fixture.FilesBelow;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A compaction does not make a damaged block valid, which would uncover an overwritten value. */
class CompactionOfDamageTest {
  private static final String KEY = "m-balance";

  /** Each start writes a table, and LevelDB compacts from four on. */
  private static final int TABLES = 4;

  @TempDir private Path directory;

  @ParameterizedTest
  @EnumSource(names = {"NATIVE", "JAVA"})
  void theOldValueDoesNotReturn(EngineChoice engine) throws IOException {
    Path db = directory.resolve("db");
    for (int table = 0; table < TABLES; table++) {
      try (Database database = TestDatabases.open(db, engine)) {
        // A block of its own, so that the database can be opened.
        TestDatabases.put(database, "a", "a".repeat(2_000));
        TestDatabases.put(database, "z", "z");
        if (table < 2) {
          TestDatabases.put(database, KEY, table == 0 ? "old value" : "new value");
        }
      }
    }
    Path damaged = flipKeyOfNewValue(db);

    try (Database database = TestDatabases.open(db, engine)) {
      await("the compaction has ended")
          .until(() -> Files.notExists(damaged) || refusesWrites(database));
      assertThatThrownBy(() -> TestDatabases.get(database, KEY))
          .isInstanceOf(KittenException.class);
    } catch (DamagedDatabaseException e) {
      // This engine refuses reads, too, and its compaction may fail before the first one.
      assertThat(engine).isEqualTo(EngineChoice.JAVA);
    }
    assertThat(damaged).exists();
  }

  private static boolean refusesWrites(Database database) {
    try {
      TestDatabases.put(database, "z", "z");
      return false;
    } catch (IOException | RuntimeException e) {
      return true;
    }
  }

  private static Path flipKeyOfNewValue(Path db) throws IOException {
    for (Path file : FilesBelow.list(db)) {
      String content = Files.readString(file, StandardCharsets.ISO_8859_1);
      if (content.contains("new value")) {
        return Files.writeString(
            file, content.replace(KEY, "m-balancd"), StandardCharsets.ISO_8859_1);
      }
    }
    throw new AssertionError("no table has the new value");
  }
}
