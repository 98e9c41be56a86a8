package io.kittenfs.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.common.collect.ImmutableList;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.kittenfs.error.KittenException;
import io.kittenfs.fixture.Choices;
import io.kittenfs.fixture.Seeds;
import io.kittenfs.keys.ChangeOptions;
import io.kittenfs.leveldb.MemoryEngine;
import io.kittenfs.model.Key;
import io.kittenfs.model.ListScope;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.Precondition;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.model.UploadName;
import io.kittenfs.model.history.Removal;
import io.kittenfs.store.blob.ValueWriter;
import io.kittenfs.store.database.RowWalk;
import io.kittenfs.store.record.IndexState;
import io.kittenfs.store.record.PutOutcome;
import io.kittenfs.store.runtime.StoreOptions;
import io.kittenfs.wire.Releases;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The lists of deleted keys and of uploads follow from the other lists: before a store has their
 * indexes, while it builds them, and afterwards.
 */
class ListIndexesTest {

  private static final Precondition NONE = new Precondition.None();
  private static final ImmutableList<String> KEYS =
      ImmutableList.of("a", "b", "c", ".s3/" + "1".repeat(32), ".s3/" + "2".repeat(32));

  private enum Kind {
    PUT,
    PUT_WITH_TTL,
    DELETE,
    DELETE_AND_HOLD,
    DELETE_FOREVER,
    FORGET_HELD,
    UNDO,
    SET_TTL,
    REMOVE_TTL,
    WAIT,
    CLEAR
  }

  private record Step(Kind kind, String key, String value) {}

  @TempDir private Path directory;

  private final AtomicLong now = new AtomicLong(1_700_000_000_000L);
  private final AtomicBoolean isUpgraded = new AtomicBoolean();

  private Store open() throws IOException {
    isUpgraded.set(false);
    return TestStores.open(
        Files.createTempDirectory(directory, "store"),
        new MemoryEngine(new MemoryEngine.Sizes(64 << 10, 4096, 512)),
        new StoreOptions(4, true, StoreOptions.DEFAULT_INLINE_MAX)
            .withKeepDeleted(() -> Optional.of(Duration.ofDays(1))),
        LogOfAnOldStore.inFormat(() -> isUpgraded.get() ? Releases.FORMAT : 4),
        () -> Instant.ofEpochMilli(now.get()));
  }

  @Test
  void afterRandomChanges() {
    Seeds.eachSequence(
        30,
        choices -> choices.list(20, 150, () -> step(choices)),
        steps -> {
          try (Store store = open()) {
            for (int i = 0; i < steps.size(); i++) {
              if (i == steps.size() / 3) {
                upgrade(store);
              } else if (i == steps.size() / 2) {
                awaitIndexes(store);
              }
              take(store, steps.get(i));
              check(store);
            }
          }
        });
  }

  private static Step step(Choices choices) {
    return new Step(
        choices.of(Kind.PUT, choices.of(Kind.values()), choices.of(Kind.values())),
        KEYS.get(choices.nextInt(KEYS.size())),
        choices.of("box/x", "box/y"));
  }

  private void upgrade(Store store) {
    isUpgraded.set(true);
    store.parts.janitor.wake();
  }

  private static void awaitIndexes(Store store) {
    await().until(() -> store.parts.view.indexState() == IndexState.COMPLETE);
  }

  private void take(Store store, Step step) {
    Key key = Key.of(step.key());
    Optional<Duration> ttl = Optional.of(Duration.ofSeconds(1));
    try {
      var _ =
          switch (step.kind()) {
            case PUT -> put(store, key, step.value(), Optional.empty());
            case PUT_WITH_TTL -> put(store, key, step.value(), ttl);
            case DELETE -> store.delete(key, NONE, false);
            case DELETE_AND_HOLD ->
                store.remove(
                    key, new ChangeOptions(NONE, Optional.empty(), true), Removal.OF_PRESENT_VALUE);
            case DELETE_FOREVER -> store.delete(key, NONE, true);
            case FORGET_HELD ->
                store.remove(key, ChangeOptions.NONE, Removal.OF_HELD_VALUES).isPresent();
            case UNDO -> store.undo(key, ChangeOptions.NONE.when(NONE), Optional.empty());
            case SET_TTL -> TestStores.touch(store, key, NONE, ttl);
            case REMOVE_TTL -> TestStores.touch(store, key, NONE, Optional.empty());
            case WAIT -> now.addAndGet(2_000);
            case CLEAR -> store.clear();
          };
    } catch (KittenException e) {
      assertThat(step.kind()).as("%s", e).isEqualTo(Kind.DELETE_AND_HOLD);
    }
  }

  @CanIgnoreReturnValue
  private static PutOutcome put(Store store, Key key, String value, Optional<Duration> ttl) {
    try (ValueWriter writer = store.newValue()) {
      writer.write(value.getBytes(StandardCharsets.UTF_8), 0, value.length());
      return store.put(
          key, new PutRequest(writer.finish(), RepresentationFields.ofType("a/b"), NONE, ttl));
    }
  }

  private static List<Key> list(Store store, ListScope scope) {
    return store.list(scope, Optional.empty(), new PageLimits(10_000, 1 << 20)).entries().stream()
        .map(Metadata::key)
        .toList();
  }

  private static void check(Store store) {
    ListScope all = ListScope.of("");
    List<Key> present = list(store, all);
    assertThat(list(store, all.ofDeleted()))
        .containsExactlyElementsOf(
            list(store, all.ofKept()).stream().filter(key -> !present.contains(key)).toList());
    if (store.parts.view.indexState() == IndexState.COMPLETE) {
      assertThat(list(store, all.ofUploads()))
          .containsExactlyElementsOf(
              present.stream().flatMap(key -> uploadName(store, key).stream()).sorted().toList());
    }
  }

  private static Optional<Key> uploadName(Store store, Key key) {
    String target =
        new String(TestStores.get(store, key.text()).orElseThrow(), StandardCharsets.UTF_8);
    return UploadName.uploadIdIn(key).map(id -> UploadName.of(target, id).key());
  }

  @Test
  void aLargeStoreBuildsThemInSteps() throws IOException {
    try (Store store = open()) {
      for (int i = 0; i < 3 * RowWalk.MAX_ROWS_PER_STEP; i++) {
        put(store, Key.of(".s3/%032x".formatted(i)), "box/" + i, Optional.empty());
        take(
            store,
            new Step(i % 2 == 0 ? Kind.DELETE : Kind.PUT, ".s3/%032x".formatted(i), "box/again"));
      }
      assertThatThrownBy(() -> list(store, ListScope.of("").ofUploads()))
          .hasMessageContaining("not complete");
      upgrade(store);
      awaitIndexes(store);
      check(store);
    }
  }
}
