package io.kittenfs.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kittenfs.fixture.Seeds;
import io.kittenfs.leveldb.EngineChoice;
import io.kittenfs.leveldb.TestEngine;
import io.kittenfs.model.Key;
import io.kittenfs.model.Precondition;
import io.kittenfs.store.runtime.StoreOptions;
import io.kittenfs.store.transfer.StoreExport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** After any writes, reads, exports and restarts, a store shrinks to the size of its values. */
@ParameterizedClass
@EnumSource(names = {"NATIVE", "JAVA"})
class SpaceAtRestTest {
  private static final int SIZE = 50_000;
  private static final int KEYS = 200;
  private static final int KEYS_PER_STEP = 60;

  /** LevelDB compacts a table after one read in vain for each 16 KiB of it. */
  private static final int READS_PER_KEY = 3;

  /** Dead rows and tables that are too few to remove, and the files that every database has. */
  private static final long ALLOWANCE = 2_500_000;

  private enum Step {
    PUT,
    DELETE,
    READ,
    BEGIN_EXPORT,
    RESTART
  }

  @Parameter private EngineChoice engine;
  @TempDir private Path directory;

  /** Outside of {@link Seeds}, which would report a skipped test as a failure. */
  @BeforeEach
  void assumeEngine() throws IOException {
    TestEngine.choose(engine, directory.resolve("native"));
  }

  @Test
  void afterReadsHaveCausedACompactionDuringAnExport() throws IOException {
    try (Run run = new Run(new Random(1))) {
      run.take(List.of(Step.PUT, Step.RESTART, Step.PUT, Step.RESTART, Step.BEGIN_EXPORT));
      long before = run.used();
      run.take(Step.READ);
      await().until(() -> run.used() > before + 2 * ALLOWANCE);
      run.awaitRest();
    }
  }

  @Test
  void afterRandomSteps() {
    Seeds.each(
        3,
        choices -> {
          try (Run run = new Run(choices)) {
            run.take(choices.list(10, 20, () -> choices.of(Step.values())));
            run.take(Step.BEGIN_EXPORT);
            run.take(Step.READ);
            run.awaitRest();
          }
        });
  }

  /** A store, and the keys that it must have. */
  private final class Run implements AutoCloseable {
    private final Path place;
    private final Random random;
    private final Set<String> keys = new HashSet<>();
    private final List<StoreExport> exports = new ArrayList<>();
    private Store store;

    Run(Random random) throws IOException {
      this.place = Files.createTempDirectory(directory, "store");
      this.random = random;
      open();
    }

    private void open() {
      store = TestStores.open(place, engine, StoreOptions.ownStore(), InstantSource.system());
    }

    void take(List<Step> steps) throws IOException {
      for (Step step : steps) {
        take(step);
      }
    }

    void take(Step step) throws IOException {
      switch (step) {
        case PUT -> someKeys().forEach(this::put);
        case DELETE -> someKeys().forEach(this::delete);
        case READ -> readAll(READS_PER_KEY);
        case BEGIN_EXPORT -> exports.add(store.export(0));
        case RESTART -> {
          close();
          open();
        }
      }
    }

    private Stream<String> someKeys() {
      return random.ints(0, KEYS).distinct().limit(KEYS_PER_STEP).mapToObj(i -> "key" + i);
    }

    private void put(String key) {
      TestStores.put(store, key, new byte[SIZE], new Precondition.None());
      keys.add(key);
    }

    private void delete(String key) {
      assertThat(store.delete(Key.of(key), new Precondition.None(), true).isPresent())
          .isEqualTo(keys.remove(key));
    }

    private void readAll(int times) {
      for (int i = 0; i < times * KEYS; i++) {
        String key = "key" + i % KEYS;
        assertThat(TestStores.get(store, key).isPresent()).as(key).isEqualTo(keys.contains(key));
      }
    }

    long used() {
      return TestStores.databaseSize(place);
    }

    void awaitRest() {
      endExports();
      await()
          .untilAsserted(
              () -> assertThat(used()).isLessThan(13L * keys.size() * SIZE / 10 + ALLOWANCE));
      readAll(1);
    }

    private void endExports() {
      exports.forEach(StoreExport::close);
      exports.clear();
    }

    @Override
    public void close() throws IOException {
      endExports();
      store.close();
    }
  }
}
