package io.kittenfs.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.leveldb.EngineChoice;
import io.kittenfs.model.Key;
import io.kittenfs.model.ListScope;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.Precondition;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.store.blob.ValueWriter;
import io.kittenfs.store.runtime.StoreOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With a delimiter, a list has one level of the keys, whatever the size of its pages. */
class LevelsOfAListTest {
  private static final Duration TTL = Duration.ofMinutes(1);
  private static final List<String> PARTS =
      List.of("/", "/", "a", "b", "//", "\uD83D\uDC31", "\u0001");

  @TempDir Path directory;
  private final AtomicReference<Instant> now = new AtomicReference<>(Instant.EPOCH.plus(TTL));

  /** The keys, and whether each of them expires. */
  private final TreeMap<Key, Boolean> keys = new TreeMap<>();

  private void fill(Store store, Random random) {
    for (int i = 0; i < 60; i++) {
      StringBuilder key = new StringBuilder();
      for (int part = 0; part <= random.nextInt(6); part++) {
        key.append(PARTS.get(random.nextInt(PARTS.size())));
      }
      boolean expires = random.nextInt(3) == 0;
      keys.put(Key.of(key.toString()), expires);
      try (ValueWriter writer = store.newValue()) {
        store.put(
            Key.of(key.toString()),
            new PutRequest(
                writer.finish(),
                RepresentationFields.ofType("a/b"),
                new Precondition.None(),
                expires ? Optional.of(TTL) : Optional.empty()));
      }
    }
  }

  private List<String> expected(ListScope scope) {
    return keys.keySet().stream()
        .filter(key -> !keys.get(key) && key.text().startsWith(scope.prefix()))
        .map(key -> scope.commonPrefixOf(key).map(it -> it + " and more").orElse(key.text()))
        .distinct()
        .toList();
  }

  private static List<String> listed(Store store, ListScope scope, int limit) {
    List<String> listed = new ArrayList<>();
    Optional<Key> after = Optional.empty();
    do {
      Listing page = store.list(scope, after, new PageLimits(limit, 100_000));
      assertThat(page.entries().size() + page.prefixes().size()).isLessThanOrEqualTo(limit);
      TreeMap<Key, String> inOrder = new TreeMap<>();
      page.entries().stream().map(Metadata::key).forEach(key -> inOrder.put(key, key.text()));
      page.prefixes().forEach(prefix -> inOrder.put(prefix, prefix + " and more"));
      listed.addAll(inOrder.values());
      after = page.next();
    } while (after.isPresent());
    return listed;
  }

  @Test
  void eachKeyIsToldByItselfOrByItsBeginning() throws IOException {
    try (Store store =
        TestStores.open(
            directory.resolve("store"), EngineChoice.AUTO, StoreOptions.ownStore(), now::get)) {
      fill(store, new Random(3));
      now.set(now.get().plus(TTL));
      for (String prefix : List.of("", "a", "a/", "/", "b//", "none")) {
        for (String delimiter : List.of("/", "//", "a", "")) {
          ListScope scope = new ListScope(prefix, delimiter);
          for (int limit : new int[] {1, 2, 7, 1000}) {
            assertThat(listed(store, scope, limit))
                .as("%s, %d at once", scope, limit)
                .isEqualTo(expected(scope));
          }
        }
      }
    }
  }

  @Test
  void aCursorBelowABeginningIsBehindAllOfIt() throws IOException {
    try (Store store = TestStores.open(directory.resolve("store"))) {
      for (String key : List.of("a/1", "a/3", "b")) {
        TestStores.put(store, key, "x");
      }
      Listing page =
          store.list(new ListScope("", "/"), Optional.of(Key.of("a/2")), new PageLimits(9, 1000));
      assertThat(page.prefixes()).isEmpty();
      assertThat(page.entries()).extracting(entry -> entry.key().text()).containsExactly("b");
    }
  }
}
