package io.kittenfs.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableSortedMap;
import io.kittenfs.fixture.Seeds;
import io.kittenfs.model.Key;
import io.kittenfs.model.Precondition;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.model.Span;
import io.kittenfs.model.bucket.BucketSettings;
import io.kittenfs.model.bucket.Versioning;
import io.kittenfs.model.bucket.WriteRules;
import io.kittenfs.model.cluster.EpochSteps;
import io.kittenfs.model.history.Gap;
import io.kittenfs.store.blob.ValueWriter;
import io.kittenfs.store.runtime.StoreOptions;
import io.kittenfs.wire.Releases;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The gaps of a store stay few, and still enclose all that was removed. */
class GapsOfAStoreTest {
  private static final Instant START = Instant.ofEpochMilli(1_700_000_000_000L);

  @TempDir private Path directory;

  private final AtomicReference<Instant> now = new AtomicReference<>(START);
  private final AtomicInteger format = new AtomicInteger(Releases.FORMAT);

  private Store open(boolean owned) throws IOException {
    Store store =
        TestStores.open(
            directory,
            new StoreOptions(1, owned, StoreOptions.DEFAULT_INLINE_MAX),
            LogOfAnOldStore.inFormat(format::get),
            now::get);
    store.slots().gaps().catchUp();
    return store;
  }

  /** Returns a time at which the key had a value that is gone now. */
  private Instant storeAndDestroy(Store store, String name) {
    Instant then = now.updateAndGet(time -> time.plusSeconds(1));
    try (ValueWriter writer = store.newValue()) {
      store.put(
          Key.of(name),
          new PutRequest(
              writer.finish(),
              RepresentationFields.ofType("a/b"),
              new Precondition.None(),
              Optional.empty()));
    }
    now.set(then.plusSeconds(1));
    assertThat(store.delete(Key.of(name), new Precondition.None(), true)).isPresent();
    return then;
  }

  private static boolean isKnown(Store store, String key, Instant time) {
    return store.buckets().gaps(key).gaps().gapsUnder(key, BucketSettings.NONE).stream()
        .noneMatch(gap -> gap.contains(time));
  }

  @Test
  void joinedGapsEncloseAllThatWereAdded() {
    Seeds.each(
        20,
        choices -> {
          List<Gap> added = new ArrayList<>();
          List<Gap> gaps = List.of();
          for (int i = 0; i < 100; i++) {
            long from = choices.nextInt(10_000);
            added.add(
                Gap.of(
                    "box/" + choices.of("", "a/", "a/b", "c"),
                    new Span(from, from + 1 + choices.nextInt(50))));
            gaps = Gap.add(gaps, added.get(i));
          }
          assertThat(gaps).hasSizeLessThanOrEqualTo(Gap.MAX_PER_BUCKET);
          for (Gap each : added) {
            assertThat(gaps).anyMatch(gap -> gap.encloses(each));
          }
        });
  }

  @Test
  void manyFoldersShareOneTimeButLeaveABucketWithVersionsAlone() throws IOException {
    try (Store store = open(true)) {
      store
          .slots()
          .rules()
          .applyRules(
              new WriteRules(
                  1, ImmutableSortedMap.of(), ImmutableSortedMap.of("box", Versioning.ENABLED)));
      List<Instant> times =
          IntStream.range(0, 800)
              .mapToObj(i -> storeAndDestroy(store, "top" + i + "/secret"))
              .toList();

      assertThat(store.buckets().gaps("").gaps().gaps())
          .hasSizeLessThanOrEqualTo(512)
          .noneMatch(gap -> gap.prefix().contains("secret"));
      assertThat(IntStream.range(0, 800))
          .noneMatch(i -> isKnown(store, "top" + i + "/secret", times.get(i)));
      assertThat(isKnown(store, "box/a", times.get(0))).isTrue();
      store
          .slots()
          .rules()
          .applyRules(
              new WriteRules(
                  2, ImmutableSortedMap.of(), ImmutableSortedMap.of("top0", Versioning.ENABLED)));
      assertThat(isKnown(store, "top0/secret", times.get(0))).isFalse();
    }
  }

  @Test
  void theHistoryOfAnUpgradedStoreIsCompleteFromTheUpgrade() throws IOException {
    format.set(5);
    try (Store store = open(true)) {
      Instant before = storeAndDestroy(store, "box/a");
      assertThat(isKnown(store, "box/a", now.get())).isFalse();

      format.set(Releases.FORMAT);

      assertThat(isKnown(store, "box/a", before)).isFalse();
      assertThat(isKnown(store, "box/a", now.get())).isTrue();
    }
  }

  @Test
  void theSlotOfALostDiskHasNoKnownPast() throws IOException {
    try (Store store = open(false)) {
      now.set(START.plusSeconds(60));

      store.slots().assign(0, 1 + EpochSteps.INCREASE_WITHOUT_DATA);

      assertThat(isKnown(store, "box/a", START.plusSeconds(30))).isFalse();
      assertThat(isKnown(store, "box/a", now.get())).isTrue();
    }
  }
}
