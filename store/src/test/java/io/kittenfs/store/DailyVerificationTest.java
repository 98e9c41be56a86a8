package io.kittenfs.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kittenfs.files.SpaceGuard;
import io.kittenfs.leveldb.EngineChoice;
import io.kittenfs.leveldb.TestEngine;
import io.kittenfs.model.Key;
import io.kittenfs.model.Precondition;
import io.kittenfs.store.blob.BlobPeers;
import io.kittenfs.store.runtime.StoreClock;
import io.kittenfs.store.runtime.StoreOptions;
import io.kittenfs.tasks.SystemScheduler;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The check of all data finishes, however the machine restarts and its clock jumps. */
class DailyVerificationTest {
  private static final Instant START = Instant.parse("2026-03-01T08:00:00Z");
  private static final int PIECE = 64 << 10;
  private static final int TOTAL = 16 * PIECE;

  /** Far more than the pieces and stages, since each day verifies at least one. */
  private static final int MAX_DAYS = 40;

  @TempDir private Path directory;
  private final AtomicReference<Instant> now = new AtomicReference<>(START);

  /** Each reading is a minute after the last, so a store never waits, and saves each step. */
  private final AtomicLong steady = new AtomicLong();

  private Store open() throws IOException {
    return Store.open(
        directory.resolve("store"),
        TestEngine.choose(EngineChoice.AUTO, directory.resolve("native")),
        new StoreOptions(4, true, 100).withVerifyRate(TOTAL).withPause(Duration.ofMillis(2)),
        TestStores.log(UnaryOperator.identity()),
        new SpaceGuard(() -> Long.MAX_VALUE, 0),
        new StoreClock(
            now::get,
            () -> steady.addAndGet(Duration.ofMinutes(1).toNanos()),
            Optional::empty,
            new SystemScheduler()),
        new Random(),
        BlobPeers.NONE);
  }

  private Path progressFile() {
    return directory.resolve("store/db/VERIFIED");
  }

  private static Instant verifiedAt(Store store) {
    return store.housekeeping().verifiedAt();
  }

  private void advance(Duration time) {
    now.set(now.get().plus(time));
  }

  /** Stores some values on a first day, which ends before the first verification is due. */
  private void fill(int values) throws IOException {
    try (Store store = open()) {
      for (int i = 0; i < values; i++) {
        TestStores.put(store, "key" + i, new byte[TOTAL / values], new Precondition.None());
      }
      await().until(() -> Files.exists(progressFile()));
      assertThat(verifiedAt(store)).isNull();
    }
  }

  /** Stops the store each day as soon as it has verified some more, until it has finished. */
  private void runShortDays() throws IOException {
    for (int day = 0; day < MAX_DAYS; day++) {
      advance(Duration.ofDays(1));
      String yesterday = position();
      try (Store store = open()) {
        await()
            .pollInterval(Duration.ofMillis(2))
            .until(() -> verifiedAt(store) != null || hasReadOn(yesterday));
        if (verifiedAt(store) != null) {
          return;
        }
      }
    }
    throw new AssertionError("The verification has not finished, and is at " + position());
  }

  private boolean hasReadOn(String before) throws IOException {
    String position = position();
    return !position.equals(before) && position.matches(".*\"bytes\":[1-9].*");
  }

  private String position() throws IOException {
    return Files.readString(progressFile()).replaceFirst(".*\"position\"", "");
  }

  private void damageAllFiles() throws IOException {
    try (Stream<Path> files = Files.walk(directory.resolve("store/blobs"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length * 7 / 8] ^= 1;
        Files.write(file, bytes);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 8})
  void itFinishesOnAMachineThatRunsOnlyBrieflyEachDay(int values) throws IOException {
    fill(values);
    runShortDays();
    try (Store store = open()) {
      assertThat(verifiedAt(store)).isAfter(START);
      assertThat(store.damagedValues()).isZero();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 8})
  void restartsHideNoDamage(int values) throws IOException {
    fill(values);
    damageAllFiles();
    runShortDays();
    try (Store store = open()) {
      await().until(() -> store.damagedValues() == values && store.damage().isPresent());
      for (int i = 0; i < values; i++) {
        store.delete(Key.of("key" + i), new Precondition.None(), true);
      }
      await().until(() -> store.damagedValues() == 0);
    }
  }

  @Test
  void itGoesOnAfterTheClockHasJumped() throws IOException {
    try (Store store = open()) {
      for (int days : new int[] {1, 400, -400, 1, -30, 1}) {
        advance(Duration.ofDays(days));
        await().until(() -> now.get().equals(verifiedAt(store)));
      }
    }
  }
}
