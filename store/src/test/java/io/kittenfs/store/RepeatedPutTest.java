package io.kittenfs.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.error.PreconditionFailedException;
import io.kittenfs.fixture.FilesBelow;
import io.kittenfs.leveldb.EngineChoice;
import io.kittenfs.model.IdempotencyKey;
import io.kittenfs.model.Key;
import io.kittenfs.model.Precondition;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.model.cluster.SlotArrival;
import io.kittenfs.model.history.GivenTimes;
import io.kittenfs.store.blob.ValueWriter;
import io.kittenfs.store.record.PutOutcome;
import io.kittenfs.store.runtime.StoreOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A client that repeats a put, because its response was lost, gets the same response again. */
class RepeatedPutTest {
  private static final int SLOT = 1;
  private static final Precondition NEW = new Precondition.Absent();

  @TempDir Path directory;
  private final String key = SlotFixture.key(SLOT, 0);
  private final AtomicReference<Instant> now =
      new AtomicReference<>(Instant.ofEpochMilli(1_700_000_000_000L));
  private Store store;
  private Store other;

  @BeforeEach
  void open() {
    store = open("store");
    other = open("other");
    store.slots().assign(SLOT, 1);
  }

  private Store open(String name) {
    return TestStores.open(
        directory.resolve(name),
        EngineChoice.AUTO,
        new StoreOptions(SlotFixture.SLOTS, false, 4096)
            .withKeepDeleted(() -> Optional.of(Duration.ZERO)),
        now::get);
  }

  @AfterEach
  void close() throws IOException {
    store.close();
    other.close();
  }

  private PutOutcome put(Store store, int size, Precondition condition, String once) {
    try (ValueWriter writer = store.newValue()) {
      writer.write(new byte[size], 0, size);
      return store.put(
          Key.of(key),
          new PutRequest(
              writer.finish(),
              RepresentationFields.ofType("text/x"),
              condition,
              Optional.empty(),
              Optional.of(new IdempotencyKey(once)),
              GivenTimes.NONE,
              false));
    }
  }

  private void delete() {
    assertThat(store.delete(Key.of(key), new Precondition.None(), false)).isPresent();
  }

  @Test
  void theResultIsTheSameWhateverHappenedSince() throws IOException {
    PutOutcome first = put(store, 5, NEW, "a");
    assertThat(put(store, 5, NEW, "a").metadata()).isEqualTo(first.metadata());
    assertThatThrownBy(() -> put(store, 5, NEW, "b"))
        .isInstanceOf(PreconditionFailedException.class);
    delete();
    store.close();
    store = open("store");
    PutOutcome again = put(store, 5, NEW, "a");
    assertThat(again.metadata()).isEqualTo(first.metadata());
    assertThat(again.created()).isTrue();
    assertThat(store.metadata(Key.of(key))).isEmpty();
    assertThat(put(store, 5, NEW, "b").metadata()).isNotEqualTo(first.metadata());
  }

  @Test
  void itMovesWithTheSlot() throws IOException {
    PutOutcome first = put(store, 5, NEW, "a");
    SlotArrival move = SlotFixture.move(store, other, SLOT);
    store.slots().outgoing().confirm(List.of(move));
    assertThat(put(other, 5, NEW, "a").metadata()).isEqualTo(first.metadata());
  }

  @Test
  void anotherRequestWithTheSameNameIsRefused() {
    put(store, 5, NEW, "a");
    assertThatThrownBy(() -> put(store, 6, NEW, "a"))
        .isInstanceOfSatisfying(
            KittenException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.KEY_REUSED));
  }

  @Test
  void theValueOfARepetitionLeavesNoFile() {
    put(store, 5000, NEW, "a");
    put(store, 5000, NEW, "a");
    assertThat(FilesBelow.list(directory.resolve("store").resolve("blobs"))).hasSize(1);
  }

  @Test
  void afterTenMinutesItIsForgotten() {
    put(store, 5, NEW, "a");
    assertThat(store.slots().status(SLOT).aside()).isEqualTo(1);
    now.set(now.get().plus(Duration.ofMinutes(10)));
    assertThatThrownBy(() -> put(store, 5, NEW, "a"))
        .isInstanceOf(PreconditionFailedException.class);
    now.set(now.get().plus(Duration.ofMinutes(2)));
    await().until(() -> store.slots().status(SLOT).aside() == 0);
  }
}
