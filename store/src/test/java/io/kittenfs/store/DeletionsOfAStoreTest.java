package io.kittenfs.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.ImmutableSortedMap;
import io.kittenfs.files.SpaceGuard;
import io.kittenfs.keys.ChangeOptions;
import io.kittenfs.leveldb.EngineChoice;
import io.kittenfs.leveldb.TestEngine;
import io.kittenfs.model.Key;
import io.kittenfs.model.ListScope;
import io.kittenfs.model.bucket.LockRule;
import io.kittenfs.model.bucket.Versioning;
import io.kittenfs.model.bucket.WriteRules;
import io.kittenfs.model.history.CheckedTime;
import io.kittenfs.model.history.ClockTrust;
import io.kittenfs.model.history.Removal;
import io.kittenfs.model.history.SkippedTime;
import io.kittenfs.store.blob.BlobPeers;
import io.kittenfs.store.runtime.StoreClock;
import io.kittenfs.store.runtime.StoreOptions;
import io.kittenfs.tasks.SystemScheduler;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a deletion records, and why a store refuses one. */
class DeletionsOfAStoreTest {
  private static final Instant START = Instant.ofEpochMilli(1_700_000_000_000L);

  private final AtomicReference<Instant> now = new AtomicReference<>(START);
  private final AtomicBoolean isUpgraded = new AtomicBoolean();
  @AutoClose private Store store;

  /** The server runs for no time at all, however its wall clock moves. */
  @BeforeEach
  void open(@TempDir Path directory) throws IOException {
    store =
        Store.open(
            directory.resolve("store"),
            TestEngine.choose(EngineChoice.AUTO, directory.resolve("native")),
            new StoreOptions(4, true, StoreOptions.DEFAULT_INLINE_MAX)
                .withKeepDeleted(() -> Optional.of(Duration.ofDays(1)))
                .withUpgrade(isUpgraded::get),
            TestStores.log(UnaryOperator.identity()),
            new SpaceGuard(() -> Long.MAX_VALUE, 0),
            new StoreClock(
                now::get,
                () -> CheckedTime.trusted(now.get().toEpochMilli()),
                CompletableFuture.completedFuture(null),
                System::nanoTime,
                START::toEpochMilli,
                () -> ClockTrust.PLAUSIBLE,
                () -> SkippedTime.NONE,
                Optional::empty,
                new SystemScheduler()),
            new Random(1),
            BlobPeers.NONE);
  }

  private void putAndRemove(String key, Removal removal) {
    TestStores.put(store, key, "meow");
    assertThat(store.remove(Key.of(key), ChangeOptions.NONE, removal)).isPresent();
  }

  @Test
  void theIdOfADeletionWaitsForTheUpgrade() {
    Removal removal = Removal.parse(Removal.OF_PRESENT_VALUE.partOf(-7).text());
    putAndRemove("box/before", removal);
    isUpgraded.set(true);
    putAndRemove("box/later", removal);

    assertThat(
            store
                .list(ListScope.of("box/").ofDeleted(), Optional.empty(), new PageLimits(10, 1000))
                .entries())
        .map(entry -> entry.origin().deletion())
        .containsExactly(0L, -7L);
  }

  @Test
  void aLockThatOutlastsItsDateSaysWhy() {
    store
        .slots()
        .rules()
        .applyRules(
            new WriteRules(
                1,
                ImmutableSortedMap.of(),
                ImmutableSortedMap.of("box", Versioning.ENABLED),
                ImmutableSortedMap.of("box", LockRule.withRenewingRetention(30))));
    putAndRemove("box/a", Removal.OF_PRESENT_VALUE);

    assertThatThrownBy(() -> store.remove(Key.of("box/a"), ChangeOptions.NONE, Removal.FOREVER))
        .hasMessageContaining("is locked, and nothing was changed");
    now.set(START.plus(Duration.ofDays(40)));
    assertThatThrownBy(() -> store.remove(Key.of("box/a"), ChangeOptions.NONE, Removal.FOREVER))
        .hasMessageContainingAll("locked beyond its date", "kittenfs confirm-time");
  }
}
