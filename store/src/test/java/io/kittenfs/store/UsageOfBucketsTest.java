package io.kittenfs.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Maps;
import io.kittenfs.api.VersionEntry;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.files.SpaceGuard;
import io.kittenfs.fixture.Choices;
import io.kittenfs.fixture.Seeds;
import io.kittenfs.keys.ChangeOptions;
import io.kittenfs.keys.PutOptions;
import io.kittenfs.keys.ReplayableBody;
import io.kittenfs.leveldb.MemoryEngine;
import io.kittenfs.model.Key;
import io.kittenfs.model.ListScope;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.PartKey;
import io.kittenfs.model.Precondition;
import io.kittenfs.model.bucket.Quota;
import io.kittenfs.model.bucket.Usage;
import io.kittenfs.model.bucket.WriteRules;
import io.kittenfs.model.history.Removal;
import io.kittenfs.store.command.CountCommand;
import io.kittenfs.store.keys.BodyRules;
import io.kittenfs.store.keys.StoreKeys;
import io.kittenfs.store.runtime.StoreOptions;
import io.kittenfs.wire.Releases;
import io.kittenfs.wire.ValuePart;
import io.kittenfs.wire.VersionsOfKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The counters of buckets equal a count of their keys, also if the store counts while they change.
 * A store with all slots refuses exactly the writes that would exceed a quota.
 */
class UsageOfBucketsTest {
  private static final ImmutableList<String> KEYS =
      ImmutableList.of("box/a", "box/b", "box/", "box.2/a", "box", "No bucket/a");
  private static final String UPLOAD = PartKey.PREFIX + "1".repeat(32) + "/";
  private static final Quota QUOTA = new Quota(1_000L, 2L);

  private enum Kind {
    PUT,
    PUT_AND_HOLD,
    DELETE,
    DELETE_AND_HOLD,
    DELETE_FOREVER,
    FORGET_HELD,
    UNDO,
    PUT_PART,
    ABORT,
    COMPLETE,
    COUNT,
    COUNT_AGAIN
  }

  private record Step(Kind kind, String key, int size) {}

  @TempDir private Path directory;
  private final AtomicBoolean isUpgraded = new AtomicBoolean();

  /** Its janitor runs only when a command wakes it, so the test takes most steps of a count. */
  private Store open(boolean counts) throws IOException {
    isUpgraded.set(counts);
    return TestStores.open(
        Files.createTempDirectory(directory, "store"),
        new MemoryEngine(new MemoryEngine.Sizes(64 << 10, 4096, 512)),
        new StoreOptions(4, true, 300)
            .withPause(Duration.ofDays(1))
            .withKeepDeleted(() -> Optional.of(Duration.ofDays(1))),
        LogOfAnOldStore.inFormat(() -> isUpgraded.get() ? Releases.FORMAT : 4),
        new SpaceGuard(() -> Long.MAX_VALUE, 0),
        InstantSource.system(),
        new Random(1));
  }

  private static Step step(Choices choices) {
    return new Step(
        choices.of(Kind.PUT, choices.of(Kind.values()), choices.of(Kind.values())),
        KEYS.get(choices.nextInt(KEYS.size())),
        100 * choices.nextInt(6));
  }

  private static StoreKeys keys(Store store) {
    return new StoreKeys(use -> use.use(store), BodyRules.withImports(1 << 20, Optional.empty()));
  }

  private static void take(Store store, Step step) {
    StoreKeys keys = keys(store);
    Key key = Key.of(step.key());
    ChangeOptions holding = new ChangeOptions(new Precondition.None(), Optional.empty(), true);
    PutOptions plain = PutOptions.ofType("a/b");
    ReplayableBody body = ReplayableBody.of(new byte[step.size()]);
    var _ =
        switch (step.kind()) {
          case PUT -> keys.put(key, plain, body);
          case PUT_AND_HOLD -> keys.put(key, plain.withChange(holding), body);
          case DELETE, DELETE_FOREVER ->
              keys.delete(key, ChangeOptions.NONE, step.kind() == Kind.DELETE_FOREVER);
          case DELETE_AND_HOLD -> keys.delete(key, holding, false);
          case FORGET_HELD -> keys.remove(key, ChangeOptions.NONE, Removal.OF_HELD_VALUES);
          case UNDO -> keys.undo(key, ChangeOptions.NONE);
          case PUT_PART ->
              keys.put(
                  Key.of(UPLOAD + "0000" + (1 + step.size() / 200)),
                  PutOptions.ofType(PartKey.contentTypeFor("box")),
                  body);
          case ABORT -> deleteParts(store);
          case COMPLETE -> complete(store);
          case COUNT -> store.parts.submitter.submit(new CountCommand.Step());
          case COUNT_AGAIN -> store.parts.submitter.submit(new CountCommand.Begin(true));
        };
  }

  private static List<Metadata> list(Store store, ListScope scope) {
    return store.list(scope, Optional.empty(), new PageLimits(10_000, 1 << 20)).entries();
  }

  private static long deleteParts(Store store) {
    List<Metadata> parts = list(store, ListScope.of(UPLOAD));
    parts.forEach(part -> store.delete(part.key(), new Precondition.None(), true));
    return parts.size();
  }

  /** Joins the parts, checks that they no longer count as an upload, and deletes them. */
  private static long complete(Store store) {
    List<ValuePart> parts = list(store, ListScope.of(UPLOAD)).stream().map(ValuePart::of).toList();
    // A count that ends after the join takes the parts for an upload, until they are deleted.
    boolean wasCounted = store.parts.view.countProgress().isComplete();
    keys(store).join(Key.of("box/a"), PutOptions.ofType("a/b"), parts);
    if (wasCounted) {
      assertThat(store.buckets().usage("box", 1).of("box").uploadBytes()).isZero();
    }
    return deleteParts(store);
  }

  private static Map<String, Usage> count(Store store) {
    Map<String, Usage> all = new TreeMap<>();
    BiConsumer<String, Usage> add =
        (key, usage) -> {
          String top = key.startsWith(UPLOAD) ? "box/" : key.replaceFirst("/.*", "/");
          if (top.matches("[a-z0-9.]{3,}/")) {
            all.merge(top.replace("/", ""), usage, Usage::plus);
          }
        };
    for (Metadata value : list(store, ListScope.of(""))) {
      add.accept(
          value.key().text(),
          value.key().text().startsWith(UPLOAD)
              ? new Usage(0, value.size(), 0, value.size())
              : Usage.of(1, value.size()));
    }
    store
        .listHistory(
            ListScope.of("").withKind(ListScope.Kind.FORMER),
            Optional.empty(),
            new PageLimits(10_000, 1 << 20))
        .entries()
        .stream()
        .flatMap(key -> VersionsOfKey.of(key).versions().stream())
        .filter(VersionEntry::held)
        .map(VersionEntry::value)
        .forEach(value -> add.accept(value.key(), new Usage(0, value.size(), value.size(), 0)));
    all.values().removeIf(Usage.ZERO::equals);
    return all;
  }

  /** Returns whether the quota has refused it. */
  private static boolean isRefused(Store store, Step step) {
    try {
      take(store, step);
      return false;
    } catch (KittenException e) {
      assertThat(e.code()).as("%s", e).isIn(ErrorCode.QUOTA_EXCEEDED, ErrorCode.CONFLICT);
      return e.code() == ErrorCode.QUOTA_EXCEEDED;
    }
  }

  private static void assertCounted(Store store) {
    assertThat(
            Maps.filterValues(
                Maps.transformValues(
                    store.buckets().usage("", 1_000).buckets(),
                    usage -> usage.withOverheadBytes(0)),
                usage -> !usage.equals(Usage.ZERO)))
        .isEqualTo(count(store));
  }

  @Test
  void whileAnUpgradedStoreCounts() {
    Seeds.eachSequence(
        20,
        choices -> choices.list(20, 120, () -> step(choices)),
        steps -> {
          try (Store store = open(false)) {
            // More than one step of a count reads.
            IntStream.range(0, 700)
                .forEach(number -> TestStores.put(store, "box.2/old" + number, "purr"));
            assertThat(store.buckets().usage("", 1).counted()).isFalse();
            for (Step step : steps) {
              assertThat(isRefused(store, step)).isFalse();
              if (store.parts.view.countProgress().isComplete()) {
                assertCounted(store);
              }
            }
            isUpgraded.set(true);
            // Unless one of the steps has begun a count, only the janitor would.
            store.parts.submitter.submit(new CountCommand.Begin(false));
            for (int i = 0; i < 100 && !store.parts.view.countProgress().isComplete(); i++) {
              store.parts.submitter.submit(new CountCommand.Step());
            }
            assertThat(store.buckets().usage("", 1).counted()).isTrue();
            assertCounted(store);
          }
        });
  }

  @Test
  void aQuotaRefusesWhatWouldExceedItAndNothingElse() {
    Seeds.eachSequence(
        30,
        choices -> choices.list(100, 300, () -> step(choices)),
        steps -> {
          List<Step> taken = new ArrayList<>();
          try (Store store = open(true)) {
            store
                .slots()
                .rules()
                .applyRules(new WriteRules(1, ImmutableSortedMap.of("box", QUOTA)));
            for (Step step : steps.stream().filter(it -> it.kind() != Kind.COUNT_AGAIN).toList()) {
              Usage before = usageOfBox(store);
              if (isRefused(store, step)) {
                assertThat(step.kind())
                    .isIn(Kind.PUT, Kind.PUT_AND_HOLD, Kind.UNDO, Kind.PUT_PART, Kind.COMPLETE);
                assertThat(wouldFit(taken, step)).as("%s", step).isFalse();
              } else {
                taken.add(step);
              }
              assertThat(fits(step, before, usageOfBox(store))).as("%s", step).isTrue();
              assertCounted(store);
            }
          }
        });
  }

  /** Whether a store without a quota takes one more step after these, and stays within it. */
  private boolean wouldFit(List<Step> taken, Step last) throws IOException {
    try (Store store = open(true)) {
      taken.forEach(step -> assertThat(isRefused(store, step)).isFalse());
      Usage before = usageOfBox(store);
      take(store, last);
      return fits(last, before, usageOfBox(store));
    } catch (KittenException e) {
      // A safe write may have two reasons to be refused.
      assertThat(e.code()).isEqualTo(ErrorCode.CONFLICT);
      return false;
    }
  }

  /** Undo may use twice the quota. A bucket that is over its quota may stay so. */
  private static boolean fits(Step step, Usage before, Usage after) {
    int factor = step.kind() == Kind.UNDO ? 2 : 1;
    return after.bytes() <= Math.max(before.bytes(), factor * QUOTA.maxBytes())
        && after.objects() <= Math.max(before.objects(), factor * QUOTA.maxObjects());
  }

  private static Usage usageOfBox(Store store) {
    return count(store).getOrDefault("box", Usage.ZERO);
  }

  @Test
  void theJanitorCountsAnUpgradedStoreAndSweepsAClearedOne() throws IOException {
    try (Store store = open(false)) {
      IntStream.range(0, 1_500)
          .forEach(number -> TestStores.put(store, "box" + number % 3 + "/" + number, "purr"));
      isUpgraded.set(true);
      store.parts.janitor.wake();

      await().until(() -> store.parts.view.countProgress().isComplete());
      assertCounted(store);
      assertThat(store.buckets().usage("box1", 1).next()).isEqualTo("box2");

      assertThat(store.clear()).isEqualTo(1_500);
      await().until(() -> store.buckets().usage("", 10).buckets().isEmpty());
    }
  }
}
