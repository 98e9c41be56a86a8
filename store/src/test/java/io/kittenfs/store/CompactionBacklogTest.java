package io.kittenfs.store;

import static org.awaitility.Awaitility.await;

import io.kittenfs.files.SpaceGuard;
import io.kittenfs.leveldb.Engine;
import io.kittenfs.leveldb.EngineChoice;
import io.kittenfs.leveldb.EngineDatabase;
import io.kittenfs.leveldb.ForwardingDatabase;
import io.kittenfs.leveldb.TestEngine;
import io.kittenfs.store.runtime.StoreOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Writes leave the room that LevelDB needs to catch up with them. */
class CompactionBacklogTest {
  private static final long MIN_FREE = 256 << 20;

  /** With twelve write buffers, LevelDB stops writes, and merges all of them at once. */
  private final AtomicLong levelZero = new AtomicLong(12 * (32L << 20));

  private final class LaggingEngine implements Engine {
    private final Engine engine;

    LaggingEngine(Engine engine) {
      this.engine = engine;
    }

    @Override
    public String name() {
      return engine.name();
    }

    @Override
    public EngineDatabase open(Path path) throws IOException {
      return new ForwardingDatabase(engine.open(path)) {
        @Override
        public long levelBytes(int level) {
          return level == 0 ? levelZero.get() : super.levelBytes(level);
        }
      };
    }
  }

  @Test
  void theDiskIsFullUntilThen(@TempDir Path directory) throws IOException {
    SpaceGuard space = new SpaceGuard(() -> 2 * MIN_FREE, MIN_FREE);
    Engine engine =
        new LaggingEngine(TestEngine.choose(EngineChoice.AUTO, directory.resolve("native")));
    try (Store store =
        TestStores.open(
            directory.resolve("store"),
            engine,
            StoreOptions.ownStore(),
            TestStores.log(UnaryOperator.identity()),
            space,
            InstantSource.system(),
            new Random(1))) {
      await().until(space::isFull);
      levelZero.set(0);
      await().until(() -> !space.isFull());
      TestStores.put(store, "key", "value");
    }
  }
}
