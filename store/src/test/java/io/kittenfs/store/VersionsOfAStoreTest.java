package io.kittenfs.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.ImmutableSortedMap;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.kittenfs.api.VersionEntry;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.files.SpaceGuard;
import io.kittenfs.keys.ChangeOptions;
import io.kittenfs.leveldb.EngineChoice;
import io.kittenfs.model.Key;
import io.kittenfs.model.ListScope;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.ObjectLock;
import io.kittenfs.model.Precondition;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.model.VersionId;
import io.kittenfs.model.bucket.LockRule;
import io.kittenfs.model.bucket.Versioning;
import io.kittenfs.model.bucket.WriteRules;
import io.kittenfs.model.history.GivenTimes;
import io.kittenfs.model.history.GivenVersion;
import io.kittenfs.model.history.Removal;
import io.kittenfs.store.blob.ValueWriter;
import io.kittenfs.store.command.PurgeCommand;
import io.kittenfs.store.runtime.StoreOptions;
import io.kittenfs.wire.VersionsOfKey;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Time, a full disk and long histories lose no version silently. */
class VersionsOfAStoreTest {
  private static final Instant START = Instant.ofEpochMilli(1_700_000_000_000L);
  private static final long MIN_FREE = 1_000_000;
  private static final Key KEY = Key.of("box/key");
  private static final Key PLAIN = Key.of("plain/key");
  private static final ChangeOptions HOLDING =
      new ChangeOptions(new Precondition.None(), Optional.empty(), true);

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
                .withKeepDeleted(() -> Optional.of(Duration.ofDays(1))),
            now::get,
            new SpaceGuard(free::get, MIN_FREE));
    store.slots().gaps().catchUp();
    store
        .slots()
        .rules()
        .applyRules(
            new WriteRules(
                1, ImmutableSortedMap.of(), ImmutableSortedMap.of("box", Versioning.ENABLED)));
  }

  @AfterEach
  void close() throws IOException {
    store.close();
  }

  /** Stores so many bytes, a second after the last change. */
  @CanIgnoreReturnValue
  private Metadata put(Key key, int size, Optional<Duration> ttl, GivenTimes times, boolean holds) {
    tick();
    try (ValueWriter writer = store.newValue()) {
      writer.write(new byte[size], 0, size);
      return store
          .put(
              key,
              new PutRequest(
                  writer.finish(),
                  RepresentationFields.ofType("a/b"),
                  new Precondition.None(),
                  ttl,
                  Optional.empty(),
                  times,
                  holds))
          .metadata();
    }
  }

  @CanIgnoreReturnValue
  private Metadata put(Key key, int size, boolean holds) {
    return put(key, size, Optional.empty(), GivenTimes.NONE, holds);
  }

  @CanIgnoreReturnValue
  private Instant tick() {
    return now.updateAndGet(time -> time.plusSeconds(1));
  }

  private List<VersionEntry> entries(ListScope scope) {
    return store
        .listHistory(scope, Optional.empty(), new PageLimits(1000, 1 << 20))
        .entries()
        .stream()
        .flatMap(key -> VersionsOfKey.of(key).versions().stream())
        .toList();
  }

  /** A marker has the size -1. */
  private List<Long> sizes(Key key) {
    return entries(ListScope.of(key.text()).withKind(ListScope.Kind.HISTORY)).stream()
        .map(entry -> entry.value() == null ? -1 : entry.value().size())
        .toList();
  }

  private Optional<VersionEntry> at(Key key, Instant time) {
    return entries(ListScope.of(key.text()).at(time)).stream().findAny();
  }

  private static void assertRefused(ErrorCode code, Runnable change) {
    assertThatThrownBy(change::run)
        .isInstanceOfSatisfying(KittenException.class, e -> assertThat(e.code()).isEqualTo(code));
  }

  /** An old version loses its period if somebody removes that after its end. */
  @Test
  void aSavedVersionKeepsDaysAfterWithoutAPeriod() {
    store
        .slots()
        .rules()
        .applyRules(
            new WriteRules(
                2,
                ImmutableSortedMap.of(),
                ImmutableSortedMap.of("box", Versioning.ENABLED),
                ImmutableSortedMap.of("box", LockRule.withRenewingRetention(3))));
    ObjectLock lock = ObjectLock.parse("days-after=3");
    GivenVersion place =
        new GivenVersion(
            new VersionId(Metadata.VERSIONS_PER_MILLI),
            GivenVersion.Kind.VERSION,
            false,
            Optional.of(START));
    try (ValueWriter writer = store.newValue()) {
      PutRequest request =
          new PutRequest(
              writer.finish(),
              lock.addTo(RepresentationFields.ofType("a/b")),
              new Precondition.None(),
              Optional.empty(),
              Optional.empty(),
              GivenTimes.NONE.with(place),
              false);
      assertThat(ObjectLock.of(store.put(KEY, request).metadata())).isEqualTo(lock);
    }
  }

  @Test
  void theMarkerAboveASavedVersionDoesNotTakeTheIdOfAValueThatUndoKeeps() {
    Metadata kept = put(PLAIN, 3, false);
    store.remove(PLAIN, ChangeOptions.NONE, Removal.OF_PRESENT_VALUE);
    store
        .slots()
        .rules()
        .applyRules(
            new WriteRules(
                2, ImmutableSortedMap.of(), ImmutableSortedMap.of("plain", Versioning.ENABLED)));
    GivenVersion before =
        new GivenVersion(
            new VersionId(kept.historyId() - 1),
            GivenVersion.Kind.VERSION,
            false,
            Optional.of(tick()));

    put(PLAIN, 1, Optional.empty(), GivenTimes.NONE.with(before), false);

    assertThat(sizes(PLAIN)).containsExactly(-1L, 3L, 1L);
    assertThat(store.getVersion(PLAIN, Optional.of(new VersionId(kept.historyId())), false))
        .isEmpty();
  }

  @Test
  void tagsOfAnOldVersionChangeAfterTheNullVersionHasExpired() {
    Metadata old = put(KEY, 1, false);
    store
        .slots()
        .rules()
        .applyRules(
            new WriteRules(
                2, ImmutableSortedMap.of(), ImmutableSortedMap.of("box", Versioning.SUSPENDED)));
    put(KEY, 2, Optional.of(Duration.ofMillis(1)), GivenTimes.NONE, false);
    tick();

    assertThat(TestStores.tag(store, KEY, Optional.of(new VersionId(old.historyId())), "a=b"))
        .isPresent();
    assertThat(sizes(KEY)).containsExactly(-1L, 1L);
  }

  @Test
  void aVersionThatExpiresStaysBelowAMarker() {
    put(KEY, 1, Optional.of(Duration.ofSeconds(5)), GivenTimes.NONE, false);
    now.set(START.plusSeconds(60));
    assertThat(store.get(KEY)).isEmpty();
    assertThat(sizes(KEY)).containsExactly(-1L, 1L);
    assertThat(store.undo(KEY, ChangeOptions.NONE, Optional.empty()).orElseThrow().expires())
        .isEmpty();
  }

  @Test
  void aFullDiskRefusesAMarkerAndStillRemovesVersions() {
    Metadata first = put(KEY, 1, false);
    put(KEY, 2, false);
    free.set(MIN_FREE - 1);
    assertRefused(ErrorCode.DISK_FULL, () -> store.delete(KEY, new Precondition.None(), false));
    assertThat(sizes(KEY)).containsExactly(2L, 1L);
    assertThat(store.remove(KEY, ChangeOptions.NONE, Removal.ofVersion(first.versionId())))
        .isPresent();
    assertThat(store.delete(KEY, new Precondition.None(), true)).isPresent();
    assertThat(sizes(KEY)).isEmpty();
  }

  @Test
  void theRightSafeWriteRemovesNothingForGood() {
    Metadata first = put(KEY, 1, false);
    for (Removal removal :
        List.of(
            Removal.ofVersion(first.versionId()),
            Removal.ofVersion(VersionId.NULL),
            Removal.FOREVER,
            Removal.OF_HELD_VALUES)) {
      assertRefused(ErrorCode.FORBIDDEN, () -> store.remove(KEY, HOLDING, removal));
    }
    assertRefused(
        ErrorCode.CONFLICT,
        () -> put(KEY, 1, Optional.of(Duration.ofDays(1)), GivenTimes.NONE, true));
    assertThat(sizes(KEY)).containsExactly(1L);
  }

  @ParameterizedTest
  @ValueSource(strings = {"box/key", "plain/key"})
  void aLongHistoryGoesInSeveralStepsButWhatIsOlderThanATimeStays(String name) {
    Key key = Key.of(name);
    put(key, 1, true);
    Instant attack = tick();
    IntStream.range(0, 2 * PurgeCommand.MAX_ENTRIES + 5).forEach(any -> put(key, 2, true));
    assertThat(store.remove(key, ChangeOptions.NONE, Removal.FOREVER.onlySince(attack)))
        .isPresent();
    assertThat(store.get(key)).isEmpty();
    assertThat(sizes(key)).isEqualTo(key.equals(KEY) ? List.of(-1L, 1L) : List.of(1L));

    IntStream.range(0, 2 * PurgeCommand.MAX_ENTRIES).forEach(any -> put(key, 2, true));
    assertThat(store.delete(key, new Precondition.None(), true)).isPresent();
    assertThat(sizes(key)).isEmpty();
  }

  @Test
  void manyHeldValuesGoOnRequest() {
    IntStream.range(0, 2 * PurgeCommand.MAX_ENTRIES + 5).forEach(size -> put(PLAIN, size, true));
    assertThat(store.remove(PLAIN, ChangeOptions.NONE, Removal.OF_HELD_VALUES)).isPresent();
    assertThat(sizes(PLAIN)).containsExactly(2L * PurgeCommand.MAX_ENTRIES + 4);
  }

  @ParameterizedTest
  @ValueSource(strings = {"box/key", "plain/key"})
  void theValueOfATimeIsFoundAlsoAfterItWasRestored(String name) {
    Key key = Key.of(name);
    Instant before = tick();
    put(key, 1, true);
    Instant good = tick();
    put(key, 2, true);
    put(key, 3, true);
    tick();
    assertThat(store.remove(key, HOLDING, Removal.OF_PRESENT_VALUE)).isPresent();
    assertThat(at(key, before)).isEmpty();
    assertThat(at(key, tick())).isEmpty();
    VersionEntry then = at(key, good).orElseThrow();
    assertThat(then.value().size()).isOne();
    assertThat(then.latest()).isFalse();

    assertThat(store.undo(key, ChangeOptions.NONE, Optional.of(VersionId.of(then.version()))))
        .isPresent();
    assertThat(at(key, good).orElseThrow().latest()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"box/key, false", "plain/key, false", "box/key, true", "plain/key, true"})
  void theSameBytesWithOtherTimesAreNotTheValueOfATime(String name, boolean expires) {
    Key key = Key.of(name);
    Metadata first = put(key, 1, false);
    Instant good = tick();
    if (expires) {
      GivenTimes sameDate = new GivenTimes(Optional.of(first.modified()), Optional.empty());
      put(key, 1, Optional.of(Duration.ofHours(1)), sameDate, false);
    } else {
      put(key, 1, true);
    }
    VersionEntry then = at(key, good).orElseThrow();
    assertThat(then.latest()).isFalse();

    Metadata restored =
        store
            .undo(key, ChangeOptions.NONE, Optional.of(VersionId.of(then.version())))
            .orElseThrow();
    assertThat(restored.modified()).isEqualTo(first.modified());
    assertThat(restored.expires()).isEmpty();
    assertThat(at(key, good).orElseThrow().latest()).isTrue();
  }

  @Test
  void aValueThatUndoNoLongerKeepsIsLostAndNotMissing() {
    put(PLAIN, 1, false);
    Instant good = tick();
    put(PLAIN, 2, false);
    put(PLAIN, 3, false);
    assertThat(at(PLAIN, good).orElseThrow().kind()).isEqualTo(VersionEntry.Kind.LOST);
  }

  @ParameterizedTest
  @CsvSource({"VERSION, 0", "MARKER, -1"})
  void aSavedVersionFollowsThePresentValueThatItsConditionNames(GivenVersion.Kind kind, long size) {
    Metadata present = put(KEY, 5, false);
    GivenVersion place =
        new GivenVersion(new VersionId(present.historyId() + 9), kind, false, Optional.empty());
    try (ValueWriter writer = store.newValue()) {
      var _ =
          store.put(
              KEY,
              new PutRequest(
                  writer.finish(),
                  RepresentationFields.ofType("a/b"),
                  Precondition.matching(present.etag()),
                  Optional.empty(),
                  Optional.empty(),
                  GivenTimes.NONE.with(place),
                  false));
    }

    assertThat(sizes(KEY)).containsExactly(size, 5L);
  }

  @Test
  void aSavedVersionDisplacesNothingAndComesFromThePast() {
    Metadata present = put(KEY, 5, false);
    LongFunction<GivenTimes> withId =
        id ->
            GivenTimes.NONE.with(
                new GivenVersion(
                    new VersionId(id), GivenVersion.Kind.VERSION, false, Optional.empty()));
    put(KEY, 1, Optional.empty(), withId.apply(present.historyId() - 9), false);
    put(KEY, 1, Optional.empty(), withId.apply(present.historyId() - 9), false);
    assertRefused(
        ErrorCode.PRECONDITION_FAILED,
        () -> put(KEY, 2, Optional.empty(), withId.apply(present.historyId() - 9), false));
    assertRefused(
        ErrorCode.PRECONDITION_FAILED,
        () -> put(KEY, 2, Optional.empty(), withId.apply(present.historyId() + 9), false));
    assertRefused(
        ErrorCode.INVALID_REQUEST,
        () ->
            put(
                Key.of("box/other"),
                2,
                Optional.empty(),
                withId.apply(2 * present.historyId()),
                false));
    assertRefused(
        ErrorCode.CONFLICT,
        () -> put(PLAIN, 2, Optional.empty(), withId.apply(present.historyId()), false));
    assertThat(sizes(KEY)).containsExactly(5L, 1L);
  }
}
