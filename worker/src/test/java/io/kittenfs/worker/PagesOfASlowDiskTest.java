package io.kittenfs.worker;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableSortedMap;
import io.kittenfs.api.VersionEntry;
import io.kittenfs.files.SpaceGuard;
import io.kittenfs.fixture.Choices;
import io.kittenfs.fixture.Seeds;
import io.kittenfs.leveldb.EngineChoice;
import io.kittenfs.leveldb.TestEngine;
import io.kittenfs.model.Key;
import io.kittenfs.model.ListScope;
import io.kittenfs.model.Precondition;
import io.kittenfs.model.VersionId;
import io.kittenfs.model.bucket.Versioning;
import io.kittenfs.model.bucket.WriteRules;
import io.kittenfs.store.Store;
import io.kittenfs.store.TestStores;
import io.kittenfs.store.blob.BlobPeers;
import io.kittenfs.store.runtime.StoreClock;
import io.kittenfs.store.runtime.StoreOptions;
import io.kittenfs.tasks.SystemScheduler;
import io.kittenfs.wire.ListedKey;
import io.kittenfs.wire.ListingPage;
import io.kittenfs.wire.VersionsOfKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A slow disk answers in time with short pages, which add up to the list of a fast one. */
class PagesOfASlowDiskTest {
  private static final Instant START = Instant.ofEpochSecond(1_700_000_000);
  private static final int LIMIT = 1000;

  /** What a disk may read for a page if its time is over at the first look at the clock. */
  private static final int SHORTEST_PAGE = 32;

  @TempDir Path directory;
  private final AtomicLong nanos = new AtomicLong();

  /** How much time passes whenever this thread looks at the clock. */
  private final ThreadLocal<Duration> step = ThreadLocal.withInitial(() -> Duration.ZERO);

  private Store open() throws IOException {
    return Store.open(
        Files.createTempDirectory(directory, "store"),
        TestEngine.choose(EngineChoice.AUTO, directory.resolve("native")),
        new StoreOptions(4, true, StoreOptions.DEFAULT_INLINE_MAX)
            .withKeepDeleted(() -> Optional.of(Duration.ofDays(1))),
        TestStores.log(UnaryOperator.identity()),
        new SpaceGuard(() -> Long.MAX_VALUE, 0),
        new StoreClock(
            () -> START.plusNanos(nanos.get()),
            () -> nanos.addAndGet(step.get().toNanos()),
            Optional::empty,
            new SystemScheduler()),
        new Random(1),
        BlobPeers.NONE);
  }

  /** Stores keys in many folders, deletes some, and gives one a long history. */
  private static void fill(Store store, Choices choices) {
    store.slots().gaps().catchUp();
    store
        .slots()
        .rules()
        .applyRules(
            new WriteRules(
                1, ImmutableSortedMap.of(), ImmutableSortedMap.of("box", Versioning.ENABLED)));
    for (int i = 0; i < 600; i++) {
      String key =
          choices.of("box/", "plain/", "plain/")
              + choices.nextInt(200)
              + choices.of("", "/a", "/b");
      TestStores.put(store, i % 6 == 0 ? "box/1" : key, "value");
      if (choices.nextInt(3) == 0) {
        var _ = store.delete(Key.of(key), new Precondition.None(), false);
      }
    }
  }

  /** The keys, prefixes and versions of all pages. */
  private static List<String> list(Store store, ListScope scope, int longestPage) {
    List<String> all = new ArrayList<>();
    Optional<Key> after = Optional.empty();
    do {
      ListingPage page = KeysOfWorker.page(store, scope, after, LIMIT, 1 << 20);
      int length = 0;
      for (ListedKey listed : page.entries()) {
        if (listed.isPrefix() || !scope.coversHistory()) {
          all.add(listed.key().text());
          length++;
          continue;
        }
        VersionsOfKey history = VersionsOfKey.of(listed);
        history.versions().stream().map(VersionEntry::toString).forEach(all::add);
        length += history.versions().size();
        if (history.more()) {
          long oldest = VersionId.of(history.versions().getLast().version()).value();
          all.addAll(list(store, scope.ofKeyBeforeId(listed.key(), oldest), longestPage));
        }
      }
      assertThat(length).as("a page of %s", scope).isLessThanOrEqualTo(longestPage);
      after = Optional.ofNullable(page.next()).map(Key::of);
    } while (after.isPresent());
    return all;
  }

  private void compare(Store store, ListScope scope, Choices choices) {
    step.set(Duration.ZERO);
    List<String> expected = list(store, scope, LIMIT);
    assertThat(expected).as("%s", scope).isNotEmpty();

    step.set(Duration.ofSeconds(1));
    assertThat(list(store, scope, SHORTEST_PAGE)).as("%s", scope).isEqualTo(expected);
    step.set(Duration.ofMillis(choices.between(1, 10)));
    assertThat(list(store, scope, LIMIT)).as("%s", scope).isEqualTo(expected);
  }

  @Test
  void everyKindOfListIsCompleteInShortPages() {
    Seeds.each(
        1,
        choices -> {
          try (Store store = open()) {
            fill(store, choices);
            for (ListScope scope : List.of(ListScope.of(""), new ListScope("plain/", "/"))) {
              for (ListScope kind :
                  List.of(
                      scope,
                      scope.ofDeleted(),
                      scope.ofKept(),
                      scope.withKind(ListScope.Kind.VERSIONS),
                      scope.withKind(ListScope.Kind.HISTORY),
                      scope.withKind(ListScope.Kind.FORMER))) {
                compare(store, kind, choices);
              }
            }
          }
        });
  }
}
