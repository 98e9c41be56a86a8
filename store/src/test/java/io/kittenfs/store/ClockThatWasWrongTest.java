package io.kittenfs.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kittenfs.files.SpaceGuard;
import io.kittenfs.leveldb.EngineChoice;
import io.kittenfs.leveldb.TestEngine;
import io.kittenfs.model.Key;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.Precondition;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.model.history.CheckedTime;
import io.kittenfs.model.history.ClockTrust;
import io.kittenfs.model.history.SkippedTime;
import io.kittenfs.store.blob.BlobPeers;
import io.kittenfs.store.blob.ValueWriter;
import io.kittenfs.store.runtime.StoreClock;
import io.kittenfs.store.runtime.StoreOptions;
import io.kittenfs.tasks.SystemScheduler;
import io.kittenfs.wire.Releases;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A clock that was an hour ahead for a moment does not change the time to live of later keys. */
class ClockThatWasWrongTest {
  private static final Instant START = Instant.ofEpochMilli(1_700_000_000_000L);
  private static final Duration TTL = Duration.ofSeconds(4);

  @TempDir private Path directory;
  private final AtomicReference<Instant> now = new AtomicReference<>(START);
  private final AtomicInteger format = new AtomicInteger(Releases.FORMAT);
  private Store store;

  @BeforeEach
  void open() throws IOException {
    store =
        Store.open(
            directory.resolve("store"),
            TestEngine.choose(EngineChoice.AUTO, directory.resolve("native")),
            StoreOptions.ownStore()
                .withKeepDeleted(() -> Optional.of(Duration.ofDays(1)))
                .withPause(TestStores.PAUSE),
            LogOfAnOldStore.inFormat(format::get),
            new SpaceGuard(() -> Long.MAX_VALUE, 0),
            new StoreClock(
                now::get,
                this::checkedTime,
                CompletableFuture.completedFuture(null),
                System::nanoTime,
                () -> now.get().toEpochMilli(),
                () -> ClockTrust.PLAUSIBLE,
                () -> SkippedTime.NONE,
                Optional::empty,
                new SystemScheduler()),
            new Random(1),
            BlobPeers.NONE);
  }

  /** Sweeps wait while the clock is ahead, as they do in a cluster. */
  private CheckedTime checkedTime() {
    Instant time = now.get();
    return time.isBefore(START.plus(Duration.ofHours(1)))
        ? CheckedTime.trusted(time.toEpochMilli())
        : CheckedTime.unchecked(time.toEpochMilli());
  }

  @AfterEach
  void close() throws IOException {
    store.close();
  }

  private Metadata put(String key, Duration ttl) {
    try (ValueWriter writer = store.newValue()) {
      writer.write(new byte[5], 0, 5);
      RepresentationFields text = RepresentationFields.ofType("text/plain");
      PutRequest request =
          new PutRequest(writer.finish(), text, new Precondition.None(), Optional.of(ttl));
      return store.put(Key.of(key), request).metadata();
    }
  }

  private Metadata putWhileAnHourAhead() {
    now.set(START.plus(Duration.ofHours(1)));
    Metadata put = put("ahead", Duration.ofDays(1));
    now.set(START);
    return put;
  }

  private void assertEndsInTime(String key, Metadata put) {
    assertThat(put.expires()).contains(now.get().plus(TTL));
    now.updateAndGet(before -> before.plus(TTL).minusMillis(1));
    assertThat(store.metadata(Key.of(key))).isPresent();
    now.updateAndGet(before -> before.plusMillis(1));
    assertThat(store.metadata(Key.of(key))).isEmpty();
    assertThat(store.list(key, Optional.empty(), 10).entries()).isEmpty();
  }

  @Test
  void aTimeToLiveEndsInTime() throws IOException {
    put("touched", Duration.ofHours(5));
    Metadata ahead = putWhileAnHourAhead();
    Metadata lock = put("lock", TTL);
    assertThat(lock.version()).isGreaterThan(ahead.version());
    assertEndsInTime("lock", lock);

    Metadata touched =
        TestStores.touch(store, Key.of("touched"), new Precondition.None(), Optional.of(TTL))
            .orElseThrow();
    assertEndsInTime("touched", touched);

    close();
    open();
    assertEndsInTime("later", put("later", TTL));
  }

  @Test
  void whatWasReadAsExpiredStaysSo() {
    put("short", Duration.ofMinutes(30));
    now.set(START.plus(Duration.ofHours(1)));
    assertThat(store.metadata(Key.of("short"))).isEmpty();
    now.set(START);
    assertThat(store.metadata(Key.of("short"))).isEmpty();
  }

  /** The feed reports a key as expired only when it is removed. */
  @Test
  void aKeyThatListsOmitIsRemovedWithoutARead() {
    // Leaves the jump uncorrected, as one of less than a minute always is.
    format.set(6);
    put("earlier", Duration.ofMinutes(30));
    putWhileAnHourAhead();
    put("later", Duration.ofMinutes(20));
    now.set(START.plus(Duration.ofMinutes(1)));

    await().until(() -> store.stats().keys() == 2);
    assertThat(store.list("", Optional.empty(), 10).entries())
        .extracting(entry -> entry.key().text())
        .containsExactly("ahead", "later");
  }
}
