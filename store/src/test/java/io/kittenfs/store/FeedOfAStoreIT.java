package io.kittenfs.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kittenfs.leveldb.EngineChoice;
import io.kittenfs.model.Key;
import io.kittenfs.model.Precondition;
import io.kittenfs.model.cluster.SlotTable;
import io.kittenfs.store.runtime.PageTimer;
import io.kittenfs.store.runtime.StoreOptions;
import io.kittenfs.wire.feed.FeedCursor;
import io.kittenfs.wire.feed.FeedPage;
import io.kittenfs.wire.feed.FeedPosition;
import io.kittenfs.wire.feed.FeedRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The feed of a store reports each changed key: from memory, or by its names and marks. */
class FeedOfAStoreIT {
  private static final Precondition ANY = new Precondition.None();

  @TempDir Path directory;
  private final AtomicReference<Instant> now = new AtomicReference<>(Instant.now());
  private Store store;
  private FeedCursor cursor = FeedCursor.of(FeedPosition.NOW);
  private Duration pageTime = Duration.ofDays(1);

  @BeforeEach
  void open() {
    store =
        TestStores.open(
            directory.resolve("store"),
            EngineChoice.AUTO,
            new StoreOptions(SlotTable.SLOTS, true, 1_000),
            now::get);
  }

  @AfterEach
  void close() throws IOException {
    store.close();
  }

  private FeedPage page(FeedCursor since) {
    return store
        .feed()
        .page(
            new FeedRequest("a/", FeedCursor.parse(since.text()), true, 100, false, Map.of()),
            pageTime);
  }

  private Map<String, String> readAll() {
    Map<String, String> changes = new TreeMap<>();
    for (boolean hasMore = true; hasMore; ) {
      FeedPage page = page(cursor);
      assertThat(page.gone()).isFalse();
      assertThat(page.changes())
          .hasSizeLessThanOrEqualTo(2 * (pageTime.isZero() ? PageTimer.MIN_READS : 100));
      page.changes().forEach(change -> changes.put(change.key().text(), change.json()));
      cursor = page.cursor();
      hasMore = page.more();
    }
    return changes;
  }

  private void delete(String key) {
    store.delete(Key.of(key), ANY, true);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void everyKindOfChange(boolean isRestarted) throws IOException {
    List.of("same", "deleted", "expired", "touched", "tagged", "again")
        .forEach(name -> TestStores.put(store, "a/" + name, "x"));
    TestStores.touch(store, Key.of("a/expired"), ANY, Optional.of(Duration.ofSeconds(5)));
    assertThat(readAll()).isEmpty();
    List.of("a/deleted", "a/again").forEach(this::delete);
    List.of("a/again", "b").forEach(key -> TestStores.put(store, key, "y"));
    TestStores.touch(store, Key.of("a/touched"), ANY, Optional.of(Duration.ofDays(1)));
    TestStores.tag(store, Key.of("a/tagged"), Optional.empty(), "k=v");
    now.set(now.get().plusSeconds(10));
    assertThat(store.metadata(Key.of("a/expired"))).isEmpty();
    if (isRestarted) {
      close();
      open();
    }

    Map<String, String> changes = readAll();
    assertThat(changes)
        .containsOnlyKeys("a/deleted", "a/expired", "a/touched", "a/tagged", "a/again");
    assertThat(changes.get("a/deleted")).endsWith("\"deleted\":true}");
    assertThat(changes.get("a/expired")).endsWith("\"expired\":true}");
    assertThat(changes.get("a/again")).contains("etag");
    assertThat(readAll()).isEmpty();
    cursor = FeedCursor.of(FeedPosition.START);
    assertThat(readAll()).containsOnlyKeys("a/same", "a/touched", "a/tagged", "a/again");
  }

  @ParameterizedTest
  @CsvSource({"0, P1D", "1000, P1D", "0, PT0S", "1000, PT0S"})
  void manyChangesAlsoIfTheyOverflowItsMemoryOrTheDiskIsSlow(int padding, Duration time) {
    pageTime = time;
    assertThat(readAll()).isEmpty();
    List<String> keys =
        IntStream.range(0, 1_200).mapToObj(number -> "a/" + number + "x".repeat(padding)).toList();
    keys.forEach(key -> TestStores.put(store, key, "x"));
    keys.subList(0, 400).forEach(this::delete);
    Map<String, String> changes = readAll();
    assertThat(changes.keySet()).isEqualTo(Set.copyOf(keys));
    assertThat(changes.values()).filteredOn(json -> json.contains("deleted")).hasSize(400);
    cursor = FeedCursor.of(FeedPosition.START);
    assertThat(readAll().keySet()).isEqualTo(Set.copyOf(keys.subList(400, keys.size())));
  }

  @Test
  void aForgottenMarkEndsExactlyTheCursorsThatLackIt() {
    TestStores.put(store, "a/1", "x");
    assertThat(readAll()).isEmpty();
    FeedCursor before = cursor;
    delete("a/1");
    assertThat(readAll()).hasSize(1);
    now.set(now.get().plus(Duration.ofDays(8)));
    await().until(() -> store.slots().status(Key.of("a/1").slot()).aside() == 0);
    assertThat(page(before).gone()).isTrue();
    assertThat(readAll()).isEmpty();
  }

  @Test
  void aSlotKeepsALimitedNumberOfMarksAndNoneWithoutAConsumer() {
    TestStores.put(store, "a/1", "x");
    delete("a/1");
    assertThat(store.slots().status(Key.of("a/1").slot()).aside()).isZero();
    assertThat(readAll()).isEmpty();
    IntStream.iterate(0, number -> number + 1)
        .mapToObj(number -> "a/" + number)
        .filter(key -> Key.of(key).slot() == 0)
        .limit(1_010)
        .forEach(key -> {
          TestStores.put(store, key, "x");
          delete(key);
        });
    now.set(now.get().plusSeconds(61));
    await().until(() -> store.slots().status(0).aside() == 1_000);
    assertThat(page(cursor).gone()).isTrue();
  }
}
