package io.kittenfs.leveldb;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Cursors with the same version of a family see the same rows of it. */
class FamilyVersionsTest {

  private static final byte FAMILY = 's';

  private Database database;
  private final Map<OptionalLong, Set<String>> seen = new HashMap<>();

  private void look() {
    try (Cursor cursor = database.cursor()) {
      seen.computeIfAbsent(cursor.versionOf(FAMILY), first -> new HashSet<>())
          .add(Arrays.toString(cursor.get(new byte[] {FAMILY})));
    }
  }

  /** Looks before and after the engine has the rows. */
  private final class Watched extends ForwardingDatabase {

    Watched(EngineDatabase engine) {
      super(engine);
    }

    @Override
    public boolean write(Changes writes, boolean sync) throws IOException {
      look();
      boolean isInNewLog = super.write(writes, sync);
      look();
      return isInNewLog;
    }
  }

  @Test
  void alsoDuringAWriteAndAfterAReplacement(@TempDir Path directory) throws IOException {
    MemoryEngine memory = new MemoryEngine(MemoryEngine.Sizes.LEVELDB);
    Engine engine =
        new Engine() {
          @Override
          public String name() {
            return memory.name();
          }

          @Override
          public EngineDatabase open(Path place) throws IOException {
            return new Watched(memory.open(place));
          }
        };
    try (Database opened = Database.open(directory.resolve("a"), engine, FAMILY)) {
      database = opened;
      for (String key : List.of("s", "other", "s", "other")) {
        TestDatabases.put(database, key, key + seen.size());
        look();
      }
      database.replace(Database.open(directory.resolve("b"), memory, FAMILY), () -> {});
      look();
    }
    seen.remove(OptionalLong.empty());
    assertThat(seen.values()).hasSize(3).allMatch(rows -> rows.size() == 1);
  }
}
