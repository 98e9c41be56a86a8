package io.kittenfs.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kittenfs.error.PreconditionFailedException;
import io.kittenfs.files.SpaceGuard;
import io.kittenfs.fixture.FilesBelow;
import io.kittenfs.keys.ChangeOptions;
import io.kittenfs.leveldb.EngineChoice;
import io.kittenfs.model.Key;
import io.kittenfs.model.ListScope;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.Origin;
import io.kittenfs.model.Precondition;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.model.Span;
import io.kittenfs.model.Timeline;
import io.kittenfs.store.blob.ValueWriter;
import io.kittenfs.store.runtime.StoreOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A deleted or replaced value can be brought back for a while, unless the disk is full. */
class DeletedValuesTest {
  private static final Instant START = Instant.ofEpochMilli(1_700_000_000_000L);
  private static final Duration KEPT = Duration.ofHours(24);
  private static final long MIN_FREE = 1_000_000;
  private static final int LARGE = 200_000;

  @TempDir Path directory;
  private final AtomicReference<Instant> now = new AtomicReference<>(START);
  private final AtomicReference<Duration> kept = new AtomicReference<>(KEPT);
  private final AtomicLong disk = new AtomicLong(Long.MAX_VALUE);
  private Store store;

  @BeforeEach
  void open() {
    store =
        TestStores.open(
            directory.resolve("store"),
            EngineChoice.AUTO,
            new StoreOptions(4, true, StoreOptions.DEFAULT_INLINE_MAX)
                .withKeepDeleted(() -> Optional.ofNullable(kept.get())),
            now::get,
            new SpaceGuard(() -> disk.get() - blobs() * (long) LARGE, MIN_FREE));
  }

  @AfterEach
  void close() throws IOException {
    store.close();
  }

  private int blobs() {
    return FilesBelow.list(directory.resolve("store").resolve("blobs")).size();
  }

  private Metadata put(String key, int size, Optional<Duration> ttl) {
    try (ValueWriter writer = store.newValue()) {
      writer.write(new byte[size], 0, size);
      return store
          .put(
              Key.of(key),
              new PutRequest(
                  writer.finish(),
                  RepresentationFields.ofType("text/x"),
                  new Precondition.None(),
                  ttl))
          .metadata();
    }
  }

  private Metadata put(String key, int size) {
    return put(key, size, Optional.empty());
  }

  private Optional<Metadata> delete(String key) {
    return store.delete(Key.of(key), new Precondition.None(), false);
  }

  private Optional<Metadata> undo(String key) {
    return store.undo(Key.of(key), ChangeOptions.NONE, Optional.empty());
  }

  private int size(String key) {
    return TestStores.get(store, key).map(value -> value.length).orElse(-1);
  }

  private List<String> deleted(String prefix) {
    return store
        .list(ListScope.of(prefix).ofDeleted(), Optional.empty(), new PageLimits(10, 1000))
        .entries()
        .stream()
        .map(entry -> entry.key().text())
        .toList();
  }

  @Test
  void aMissingKeyIsNotDeletedWhileNothingIsKept() {
    put("key", 5);
    assertThat(delete("key")).isPresent();
    kept.set(null);

    assertThat(delete("key")).isEmpty();
    assertThat(store.delete(Key.of("key"), new Precondition.Absent(), false)).isEmpty();

    assertThat(undo("key")).isPresent();
    assertThatThrownBy(() -> store.delete(Key.of("key"), new Precondition.Absent(), false))
        .isInstanceOf(PreconditionFailedException.class);
    assertThat(delete("key")).isPresent();
  }

  @Test
  void aDeletedValueComesBackAsItWas() throws IOException {
    Metadata small = put("small", 5, Optional.of(Duration.ofDays(2)));
    Metadata large = put("large", LARGE);
    now.set(START.plusSeconds(5));
    assertThat(delete("small")).contains(small);
    assertThat(delete("large")).contains(large);
    assertThat(size("small")).isEqualTo(-1);
    assertThat(store.stats().keys()).isZero();
    store.close();
    open();
    assertThat(deleted("")).containsExactly("large", "small");
    for (Metadata before : List.of(small, large)) {
      Metadata restored = undo(before.key().text()).orElseThrow();
      assertThat(restored.version()).isGreaterThan(before.version());
      Timeline resumed =
          new Timeline(
              List.of(new Span(START.toEpochMilli(), now.get().toEpochMilli())),
              now.get().toEpochMilli(),
              Span.NONE,
              0);
      assertThat(restored.withVersion(before.version()))
          .isEqualTo(
              before.withOrigin(
                  before.origin().with(Origin.Trait.RESTORED, true).withTimeline(resumed)));
      assertThat(size(before.key().text())).isEqualTo((int) before.size());
    }
    assertThat(deleted("")).isEmpty();
    assertThat(undo("never")).isEmpty();
  }

  @Test
  void aReplacedValueComesBackAndASecondUndoRevertsThat() {
    put("key", LARGE);
    put("key", 2);
    assertThat(deleted("")).isEmpty();
    undo("key");
    assertThat(size("key")).isEqualTo(LARGE);
    undo("key");
    assertThat(size("key")).isEqualTo(2);
    undo("key");
    assertThat(size("key")).isEqualTo(LARGE);
  }

  @Test
  void onlyTheLastValueIsKept() {
    put("key", LARGE);
    put("key", LARGE);
    put("key", LARGE);
    await().until(() -> blobs() == 2);
    delete("key");
    await().until(() -> blobs() == 1);
    undo("key");
    assertThat(size("key")).isEqualTo(LARGE);
  }

  @Test
  void aConditionProtectsANewerValue() {
    put("key", 1);
    delete("key");
    put("key", 2);
    assertThatThrownBy(() ->
            store.undo(
                Key.of("key"),
                ChangeOptions.NONE.when(new Precondition.Absent()),
                Optional.empty()))
        .isInstanceOf(PreconditionFailedException.class);
    assertThat(size("key")).isEqualTo(2);
  }

  @Test
  void anExpiredValueDoesNotComeBack() {
    put("key", 1, Optional.of(Duration.ofMinutes(1)));
    delete("key");
    now.set(START.plus(Duration.ofMinutes(2)));
    assertThat(deleted("")).isEmpty();
    assertThat(undo("key")).isEmpty();
    put("other", 1, Optional.of(Duration.ofMinutes(1)));
    now.set(START.plus(Duration.ofMinutes(4)));
    put("other", 2);
    assertThat(undo("other")).isEmpty();
  }

  @Test
  void afterItsTimeItIsGone() {
    put("early", LARGE);
    put("late", LARGE);
    delete("early");
    now.set(START.plus(Duration.ofHours(1)));
    delete("late");
    now.set(START.plus(KEPT).plusSeconds(1));
    await().until(() -> blobs() == 1);
    assertThat(deleted("")).containsExactly("late");
    assertThat(undo("early")).isEmpty();
    kept.set(Duration.ZERO);
    now.set(now.get().plus(Duration.ofMinutes(2)));
    await().until(() -> blobs() == 0);
    assertThat(undo("late")).isEmpty();
  }

  @Test
  void foreverIsAtOnce() {
    put("key", LARGE);
    assertThat(store.delete(Key.of("key"), new Precondition.None(), true)).isPresent();
    await().until(() -> blobs() == 0);
    put("key", LARGE);
    delete("key");
    assertThat(store.delete(Key.of("key"), new Precondition.None(), true)).isPresent();
    assertThat(store.delete(Key.of("key"), new Precondition.None(), true)).isEmpty();
    await().until(() -> blobs() == 0);
    assertThat(undo("key")).isEmpty();
  }

  @Test
  void nothingIsKeptWhileTheTimeIsUnknownAndNothingIsRemoved() {
    put("key", 1);
    delete("key");
    put("other", 1);
    kept.set(null);
    delete("other");
    now.set(START.plus(KEPT.multipliedBy(2)));
    assertThat(undo("other")).isEmpty();
    assertThat(undo("key")).isPresent();
  }

  @Test
  void theOldestMakeRoomWhenTheDiskIsNearlyFull() {
    for (int i = 0; i < 8; i++) {
      put("key" + i, LARGE);
      now.set(now.get().plusSeconds(60));
      delete("key" + i);
    }
    assertThat(deleted("")).hasSize(8);
    // Four of them are too many.
    disk.set(2 * MIN_FREE + 4 * LARGE - 1);
    await().until(() -> deleted("").size() < 4);
    assertThat(deleted("")).isNotEmpty().contains("key7").doesNotContain("key0");
    put("new", LARGE);
    assertThat(size("new")).isEqualTo(LARGE);
  }
}
