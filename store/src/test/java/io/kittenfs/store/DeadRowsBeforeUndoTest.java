package io.kittenfs.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kittenfs.files.SpaceGuard;
import io.kittenfs.keys.ChangeOptions;
import io.kittenfs.leveldb.EngineChoice;
import io.kittenfs.leveldb.TestEngine;
import io.kittenfs.model.Key;
import io.kittenfs.model.Precondition;
import io.kittenfs.store.runtime.StoreOptions;
import io.kittenfs.tasks.Job;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kept values are given up only as far as dead rows do not make the room. */
class DeadRowsBeforeUndoTest {
  private static final int SIZE = 50_000;
  private static final int COUNT = 100;
  private static final long MIN_FREE = 100_000_000;

  private final AtomicLong now = new AtomicLong(1_700_000_000_000L);
  private final AtomicLong free = new AtomicLong(Long.MAX_VALUE);
  private final SpaceGuard space = new SpaceGuard(free::get, MIN_FREE);

  @Test
  void onlyTheOldestGo(@TempDir Path directory) throws IOException {
    // Background jobs run only when they are woken, so the dead rows stay.
    StoreOptions options =
        new StoreOptions(4, true, StoreOptions.DEFAULT_INLINE_MAX)
            .withKeepDeleted(() -> Optional.of(Duration.ofDays(1)))
            .withPause(Job.UNTIL_WOKEN);
    try (Store store =
        TestStores.open(
            directory.resolve("store"),
            TestEngine.choose(EngineChoice.AUTO, directory.resolve("native")),
            options,
            TestStores.log(UnaryOperator.identity()),
            space,
            () -> Instant.ofEpochMilli(now.get()),
            new Random(1))) {
      for (int i = 0; i < COUNT; i++) {
        now.addAndGet(10);
        TestStores.put(store, "key" + i, new byte[SIZE], new Precondition.None());
        store.delete(Key.of("key" + i), new Precondition.None(), false);
        TestStores.put(store, "dead" + i, new byte[SIZE], new Precondition.None());
        store.delete(Key.of("dead" + i), new Precondition.None(), true);
      }
      now.addAndGet(Duration.ofHours(1).toMillis());

      free.set(2 * MIN_FREE - COUNT * SIZE);
      assertThat(space.freeSpaceInAdvance()).isFalse();
      assertThat(store.spaceUse().kept()).isEqualTo(COUNT * SIZE);

      free.addAndGet(-10 * SIZE);
      await().until(() -> !space.freeSpaceInAdvance() && store.spaceUse().kept() < COUNT * SIZE);
      assertThat(store.undo(Key.of("key9"), ChangeOptions.NONE, Optional.empty())).isEmpty();
      assertThat(store.undo(Key.of("key10"), ChangeOptions.NONE, Optional.empty())).isPresent();
    }
  }
}
