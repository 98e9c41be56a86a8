package io.kittenfs.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.files.SpaceGuard;
import io.kittenfs.fixture.FilesBelow;
import io.kittenfs.keys.ChangeOptions;
import io.kittenfs.leveldb.EngineChoice;
import io.kittenfs.model.IdempotencyKey;
import io.kittenfs.model.Key;
import io.kittenfs.model.ListScope;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.Precondition;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.model.history.GivenTimes;
import io.kittenfs.model.history.Removal;
import io.kittenfs.store.blob.ValueWriter;
import io.kittenfs.store.command.KeyChange;
import io.kittenfs.store.command.WriteContext;
import io.kittenfs.store.legacy.Format4Changes;
import io.kittenfs.store.legacy.LegacyWrite;
import io.kittenfs.store.record.Layer;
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

/** Nothing displaces a held value before its time. */
class HeldValuesTest {
  private static final Instant START = Instant.ofEpochMilli(1_700_000_000_000L);
  private static final Duration KEPT = Duration.ofHours(24);
  private static final long MIN_FREE = 1_000_000;
  private static final int LARGE = 200_000;
  private static final Key KEY = Key.of("key");
  private static final Precondition ALWAYS = new Precondition.None();

  @TempDir Path directory;
  private final AtomicReference<Instant> now = new AtomicReference<>(START);
  private final AtomicLong free = new AtomicLong(Long.MAX_VALUE);
  private Store store;

  @BeforeEach
  void open() {
    store =
        TestStores.open(
            directory,
            EngineChoice.AUTO,
            new StoreOptions(4, true, StoreOptions.DEFAULT_INLINE_MAX)
                .withKeepDeleted(() -> Optional.of(KEPT)),
            now::get,
            new SpaceGuard(free::get, MIN_FREE));
  }

  @AfterEach
  void close() throws IOException {
    store.close();
  }

  private void put(Key key, int size, Optional<Duration> ttl, boolean holds) {
    try (ValueWriter writer = store.newValue()) {
      writer.write(new byte[size], 0, size);
      store.put(
          key,
          new PutRequest(
              writer.finish(),
              RepresentationFields.ofType("text/x"),
              ALWAYS,
              ttl,
              Optional.empty(),
              GivenTimes.NONE,
              holds));
    }
  }

  private void put(int size) {
    put(KEY, size, Optional.empty(), true);
  }

  private void delete() {
    assertThat(
            store.remove(
                KEY, new ChangeOptions(ALWAYS, Optional.empty(), true), Removal.OF_PRESENT_VALUE))
        .isPresent();
  }

  private int sizeAfterUndo() {
    assertThat(store.undo(KEY, ChangeOptions.NONE.when(ALWAYS), Optional.empty())).isPresent();
    return TestStores.get(store, KEY.text()).orElseThrow().length;
  }

  private int blobs() {
    return FilesBelow.list(directory.resolve("blobs")).size();
  }

  private static void assertRefused(ErrorCode code, Runnable change) {
    assertThatThrownBy(change::run)
        .isInstanceOfSatisfying(KittenException.class, e -> assertThat(e.code()).isEqualTo(code));
  }

  /** Applies a deletion with safe_write, as it stands in the logs of 1.0.0. */
  private void deleteAsInFormat4() {
    WriteContext holding = WriteContext.NONE.withKeptIn(Optional.of(Layer.HELD));
    KeyChange delete =
        new Format4Changes.Delete(
            KEY.hash().slot(4), KEY.hash(), ALWAYS, now.get().toEpochMilli(), holding);
    assertThat(store.parts.submitter.submit(new LegacyWrite<>(LegacyWrite.FORMAT_4, delete)))
        .isPresent();
  }

  @Test
  void anOldCommandHoldsNoSecondValue() {
    put(LARGE);
    deleteAsInFormat4();
    put(2);

    assertRefused(ErrorCode.CONFLICT, this::deleteAsInFormat4);

    assertThat(sizeAfterUndo()).isEqualTo(LARGE);
  }

  @Test
  void anOldCommandHoldsTheSameValueAgainAndItsTimeRestarts() {
    put(LARGE);
    deleteAsInFormat4();
    put(LARGE);
    now.set(START.plusSeconds(60));
    deleteAsInFormat4();
    await().until(() -> blobs() == 1);
    assertThat(
            store
                .list(ListScope.of("").ofDeleted(), Optional.empty(), new PageLimits(9, 999))
                .entries())
        .extracting(Metadata::written)
        .containsExactly(now.get());
    assertThat(sizeAfterUndo()).isEqualTo(LARGE);
  }

  @Test
  void onlyANewKeyGetsATimeToLive() {
    put(KEY, 1, Optional.of(KEPT), true);
    assertRefused(ErrorCode.CONFLICT, () -> put(KEY, 1, Optional.of(KEPT), true));
  }

  @Test
  void aDeletedValueDoesNotComeBackWithATimeToLive() {
    put(1);
    delete();
    assertRefused(ErrorCode.CONFLICT, () -> put(KEY, 1, Optional.of(KEPT.plusHours(1)), true));
  }

  @Test
  void aRepeatedRequestGetsItsFirstResult() {
    Optional<IdempotencyKey> once = IdempotencyKey.parse(List.of("once"));
    put(1);
    Optional<Metadata> deleted =
        store.remove(KEY, new ChangeOptions(ALWAYS, once, true), Removal.OF_PRESENT_VALUE);
    put(2);
    assertThat(store.remove(KEY, new ChangeOptions(ALWAYS, once, true), Removal.OF_PRESENT_VALUE))
        .isEqualTo(deleted);
    assertThat(TestStores.get(store, KEY.text()).orElseThrow()).hasSize(2);
  }

  @Test
  void theConditionOfAWriterIsChecked() {
    put(1);
    assertRefused(
        ErrorCode.PRECONDITION_FAILED,
        () ->
            store.remove(
                KEY,
                new ChangeOptions(Precondition.matching("\"0\""), Optional.empty(), true),
                Removal.OF_PRESENT_VALUE));
  }

  @Test
  void keysOfUploadsAreRefused() {
    assertRefused(ErrorCode.FORBIDDEN, () -> put(Key.of(".s3/done/1"), 1, Optional.empty(), true));
  }

  @Test
  void otherWritersDoNotDisplaceItEvenOnAFullDisk() {
    put(1);
    put(2);
    put(KEY, 3, Optional.empty(), false);
    free.set(MIN_FREE - 1);
    assertThat(store.delete(KEY, ALWAYS, false)).isPresent();

    assertThat(store.remove(KEY, ChangeOptions.NONE, Removal.OF_HELD_VALUES).orElseThrow().size())
        .isOne();
  }

  @Test
  void itStaysWhileKeptValuesGiveWay() {
    put(LARGE);
    delete();
    put(Key.of("other"), LARGE, Optional.empty(), false);
    put(Key.of("other"), 1, Optional.empty(), false);
    free.set(MIN_FREE - 1);
    await().until(() -> blobs() < 2);
    assertRefused(
        ErrorCode.DISK_FULL,
        () ->
            store.remove(
                Key.of("other"),
                new ChangeOptions(ALWAYS, Optional.empty(), true),
                Removal.OF_PRESENT_VALUE));
    assertThat(sizeAfterUndo()).isEqualTo(LARGE);
  }

  @Test
  void itGoesAfterItsTimeOrOnRequest() {
    put(LARGE);
    put(2);
    now.set(START.plus(KEPT).plusSeconds(1));
    await().until(() -> blobs() == 0);
    put(3);
    assertThat(store.remove(KEY, ChangeOptions.NONE, Removal.OF_HELD_VALUES).isPresent()).isTrue();
    assertThat(store.remove(KEY, ChangeOptions.NONE, Removal.OF_HELD_VALUES).isPresent()).isFalse();
    delete();
    assertThat(store.delete(KEY, ALWAYS, true)).isPresent();
    assertThat(store.undo(KEY, ChangeOptions.NONE.when(ALWAYS), Optional.empty())).isEmpty();
  }
}
