package io.kittenfs.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kittenfs.files.SpaceGuard;
import io.kittenfs.leveldb.EngineChoice;
import io.kittenfs.model.Key;
import io.kittenfs.model.Precondition;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.store.blob.ValueWriter;
import io.kittenfs.store.runtime.StoreOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** Small values that leave a store leave its disk, without further writes. */
@ParameterizedClass
@EnumSource(names = {"NATIVE", "JAVA"})
class ReclaimedSpaceIT {
  private static final int SIZE = 50_000;
  private static final int COUNT = 120;
  private static final long MIN_FREE = 100_000_000;

  /** Dead rows that are too few for a pass, and the files that every database has. */
  private static final long ALLOWANCE = 1_500_000;

  @Parameter private EngineChoice engine;
  @TempDir private Path directory;
  private final AtomicLong now = new AtomicLong(1_700_000_000_000L);
  private final AtomicLong diskSize = new AtomicLong(Long.MAX_VALUE);
  private final SpaceGuard space = new SpaceGuard(() -> diskSize.get() - used(), MIN_FREE);
  @AutoClose private Store store;

  @BeforeEach
  void open() {
    store =
        TestStores.open(
            directory.resolve("store"),
            engine,
            StoreOptions.ownStore().withKeepDeleted(() -> Optional.of(Duration.ofHours(1))),
            () -> Instant.ofEpochMilli(now.get()),
            space);
  }

  private long used() {
    return TestStores.databaseSize(directory.resolve("store"));
  }

  private void fill(String prefix, Optional<Duration> ttl) {
    for (int i = 0; i < COUNT; i++) {
      try (ValueWriter writer = store.newValue()) {
        writer.write(new byte[SIZE], 0, SIZE);
        store.put(
            Key.of(prefix + i),
            new PutRequest(
                writer.finish(),
                RepresentationFields.ofType("text/x"),
                new Precondition.None(),
                ttl));
      }
    }
  }

  private void fill(String prefix) {
    fill(prefix, Optional.empty());
  }

  private void delete(String prefix, boolean forever) {
    for (int i = 0; i < COUNT; i++) {
      now.incrementAndGet();
      assertThat(store.delete(Key.of(prefix + i), new Precondition.None(), forever)).isPresent();
    }
  }

  private void awaitSpaceOf(int values) {
    await()
        .untilAsserted(() -> {
          assertThat(store.spaceUse().reclaiming()).isZero();
          assertThat(used()).isLessThan(13L * values * SIZE / 10 + ALLOWANCE);
        });
  }

  @Test
  void afterDeletion() {
    fill("gone");
    fill("stays");
    delete("gone", true);
    awaitSpaceOf(COUNT);
    assertThat(store.spaceUse().values()).isEqualTo(COUNT * SIZE);
  }

  @Test
  void afterReplacementAndAfterTheEndOfUndo() {
    fill("key");
    fill("key");
    fill("key");
    awaitSpaceOf(2 * COUNT);
    assertThat(store.spaceUse().kept()).isEqualTo(COUNT * SIZE);
    now.addAndGet(Duration.ofHours(2).toMillis());
    await().until(() -> store.spaceUse().kept() == 0);
    awaitSpaceOf(COUNT);
  }

  /** The oldest rows die in a pattern that leaves a few live ones in every table. */
  @Test
  void afterADayOfReplacingAndDeleting() {
    Random random = new Random(1);
    Map<String, Integer> sizes = new HashMap<>();
    for (int minute = 0; minute < 24 * 60; minute++) {
      now.addAndGet(Duration.ofMinutes(1).toMillis());
      for (int i = 0; i < 3; i++) {
        String key = "key" + random.nextInt(1 + random.nextInt(4 * COUNT));
        if (random.nextInt(4) == 0) {
          var _ = store.delete(Key.of(key), new Precondition.None(), false);
          sizes.remove(key);
        } else {
          sizes.put(key, random.nextInt(1 + random.nextInt(SIZE)));
          TestStores.put(store, key, new byte[sizes.get(key)], new Precondition.None());
        }
      }
    }
    now.addAndGet(Duration.ofHours(2).toMillis());
    await().until(() -> store.spaceUse().kept() == 0);

    long live = sizes.values().stream().mapToLong(size -> size).sum();
    assertThat(store.spaceUse().values()).isEqualTo(live);
    awaitSpaceOf((int) (live / SIZE));
  }

  @Test
  void afterExpiry() {
    fill("key", Optional.of(Duration.ofSeconds(1)));
    now.addAndGet(2_000);
    awaitSpaceOf(0);
  }

  @Test
  void afterClear() {
    fill("key");
    store.clear();
    awaitSpaceOf(0);
  }

  @Test
  void deadRowsFromBeforeAStart() throws IOException {
    fill("key");
    // Without a free byte, nothing is compacted.
    diskSize.set(0);
    delete("key", true);
    store.close();
    assertThat(used()).isGreaterThan(COUNT * SIZE);
    diskSize.set(Long.MAX_VALUE);
    open();
    awaitSpaceOf(0);
  }

  @Test
  void onAFullDiskDeletingIsTheWayOut() {
    fill("key");
    diskSize.set(MIN_FREE + COUNT * SIZE / 2);
    assertThatThrownBy(() -> TestStores.put(store, "new", "value"))
        .hasMessageContaining("delete something");
    delete("key", false);
    await().until(() -> store.spaceUse().kept() == 0);
    awaitSpaceOf(0);
    TestStores.put(store, "new", "value");
    assertThat(TestStores.get(store, "new")).isPresent();
  }

  @Test
  void onAFullDiskADeletionDoesNotWriteTheValueAgain() {
    fill("key");
    diskSize.set(0);
    delete("key", false);
    assertThat(used()).isLessThan(COUNT * SIZE + ALLOWANCE);
  }
}
