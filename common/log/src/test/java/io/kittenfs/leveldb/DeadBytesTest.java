package io.kittenfs.leveldb;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A row counts as dead only once it is. */
class DeadBytesTest {
  private static final byte[] KEY = {'r'};

  private Database database;
  private long countDuringWrite = -1;

  private final class Watched extends ForwardingDatabase {
    Watched(EngineDatabase engine) {
      super(engine);
    }

    @Override
    public boolean write(Changes writes, boolean sync) throws IOException {
      countDuringWrite = database.deadBytes().of(KEY[0]);
      return super.write(writes, sync);
    }
  }

  @Test
  void aDeletionIsCountedAfterItIsWritten(@TempDir Path directory) throws IOException {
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
    Changes deletion = new Changes();
    deletion.delete(KEY);
    try (Database opened = Database.open(directory, engine)) {
      database = opened;
      database.write(deletion, false);
      assertThat(countDuringWrite).isZero();
      assertThat(database.deadBytes().of(KEY[0])).isPositive();
    }
  }
}
