package io.kittenfs.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.common.collect.ImmutableSortedMap;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.kittenfs.api.VersionEntry;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.files.SpaceGuard;
import io.kittenfs.leveldb.EngineChoice;
import io.kittenfs.leveldb.TestEngine;
import io.kittenfs.model.Key;
import io.kittenfs.model.ListScope;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.Precondition;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.model.VersionId;
import io.kittenfs.model.bucket.Versioning;
import io.kittenfs.model.bucket.WriteRules;
import io.kittenfs.model.history.CheckedTime;
import io.kittenfs.model.history.ClockTrust;
import io.kittenfs.model.history.GivenTimes;
import io.kittenfs.model.history.GivenVersion;
import io.kittenfs.model.history.SkippedTime;
import io.kittenfs.store.blob.BlobPeers;
import io.kittenfs.store.blob.ValueWriter;
import io.kittenfs.store.runtime.StoreClock;
import io.kittenfs.store.runtime.StoreOptions;
import io.kittenfs.tasks.SystemScheduler;
import io.kittenfs.wire.Releases;
import io.kittenfs.wire.VersionsOfKey;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** After a wrong clock is corrected, each past time is right or unknown, and periods go on. */
class ClockJumpsTest {
  private static final Instant START = Instant.parse("2027-01-01T00:00:00Z");
  private static final Duration JUMP = Duration.ofDays(400);
  private static final String UNKNOWN = "unknown";

  @TempDir private Path directory;

  private final AtomicReference<Instant> time = new AtomicReference<>(START);
  private final AtomicReference<Duration> error = new AtomicReference<>(Duration.ZERO);
  private final AtomicReference<ClockTrust> trust = new AtomicReference<>(ClockTrust.PLAUSIBLE);
  private final AtomicInteger format = new AtomicInteger(Releases.FORMAT);
  private Store store;

  private Instant clock() {
    return time.get().plus(error.get());
  }

  private void open() throws IOException {
    store =
        Store.open(
            directory.resolve("store"),
            TestEngine.choose(EngineChoice.AUTO, directory.resolve("native")),
            new StoreOptions(4, true, StoreOptions.DEFAULT_INLINE_MAX)
                .withKeepDeleted(() -> Optional.of(Duration.ofDays(1)))
                .withPause(TestStores.PAUSE),
            LogOfAnOldStore.inFormat(format::get),
            new SpaceGuard(() -> Long.MAX_VALUE, 0),
            new StoreClock(
                this::clock,
                () -> CheckedTime.trusted(clock().toEpochMilli()),
                CompletableFuture.completedFuture(null),
                System::nanoTime,
                () -> time.get().toEpochMilli(),
                trust::get,
                () -> SkippedTime.NONE,
                Optional::empty,
                new SystemScheduler()),
            new Random(1),
            BlobPeers.NONE);
    store.slots().gaps().catchUp();
    store
        .slots()
        .rules()
        .applyRules(
            new WriteRules(
                1, ImmutableSortedMap.of(), ImmutableSortedMap.of("docs", Versioning.ENABLED)));
  }

  @AfterEach
  void close() throws IOException {
    store.close();
  }

  private Instant pass(Duration length) {
    return time.updateAndGet(now -> now.plus(length));
  }

  /** Returns a time at which the key had this value. */
  @CanIgnoreReturnValue
  private Instant put(String key, String value) {
    pass(Duration.ofSeconds(1));
    var _ = TestStores.put(store, key, value);
    return pass(Duration.ofSeconds(1));
  }

  private List<VersionEntry> entries(ListScope scope) {
    return store
        .listHistory(scope, Optional.empty(), new PageLimits(1000, 1 << 20))
        .entries()
        .stream()
        .flatMap(key -> VersionsOfKey.of(key).versions().stream())
        .toList();
  }

  /** Stands for a value by as many letters x. */
  private String at(String key, Instant moment) {
    boolean isInGap =
        store.slots().gaps().gapsUnderPrefix(key).gaps().stream()
            .anyMatch(gap -> gap.contains(moment));
    return entries(ListScope.of(key).at(moment)).stream()
        .findAny()
        .map(entry -> entry.value() == null ? UNKNOWN : "x".repeat((int) entry.value().size()))
        .orElse(isInGap ? UNKNOWN : "absent");
  }

  private int kept(String key) {
    return entries(ListScope.of(key).withKind(ListScope.Kind.HISTORY)).size() - 1;
  }

  private void awaitSettled() {
    await().ignoreException(KittenException.class).until(() -> at("docs/", time.get()) != null);
  }

  @Test
  void changesAfterAClockThatWasAheadHaveTheirTimes() throws IOException {
    open();
    Instant before = put("docs/old", "x");
    put("other/last", "x");
    error.set(JUMP);
    Instant meanwhile = put("docs/old", "xx");
    error.set(Duration.ZERO);
    Instant corrected = put("other/first", "x");
    pass(Duration.ofDays(2));
    Instant good = put("docs/f/good", "x");
    Instant bad = put("docs/f/good", "xx");
    awaitSettled();

    assertThat(store.housekeeping().clockJump().settledAt()).isNotNull();
    assertThat(at("docs/f/good", corrected)).isEqualTo("absent");
    assertThat(at("docs/f/good", good)).isEqualTo("x");
    assertThat(at("docs/f/good", bad)).isEqualTo("xx");
    assertThat(at("docs/old", before)).isEqualTo("x");
    assertThat(at("docs/old", meanwhile.minusSeconds(1))).isEqualTo(UNKNOWN);
    assertThat(at("docs/old", corrected)).isEqualTo("xx");
  }

  @Test
  void aStoreThatAnEarlierReleaseLeftInTheFutureRecovers() throws IOException {
    format.set(6);
    open();
    Instant before = put("docs/a", "x");
    put("other/last", "x");
    error.set(JUMP);
    put("other/any", "x");
    error.set(Duration.ZERO);
    pass(Duration.ofDays(2));
    Instant spoiled = put("docs/a", "xx");
    put("docs/a", "xxx");
    put("plain/a", "x");
    put("plain/a", "xx");
    pass(Duration.ofDays(60));
    store.close();

    format.set(Releases.FORMAT);
    open();
    awaitSettled();
    Instant later = put("docs/a", "xxxx");
    assertThat(at("docs/a", before)).isEqualTo("x");
    assertThat(at("docs/a", spoiled)).isEqualTo(UNKNOWN);
    assertThat(at("docs/a", later)).isEqualTo("xxxx");
    assertThat(kept("plain/a")).isOne();
    pass(Duration.ofDays(2));
    await().until(() -> kept("plain/a") == 0);
  }

  @Test
  void aClockThatIsBehindChangesNoDateAndShortensNoPeriod() throws IOException {
    open();
    pass(JUMP);
    Instant before = put("docs/a", "x");
    put("plain/a", "x");
    trust.set(ClockTrust.DOUBTED);
    error.set(Duration.ofDays(-50));
    pass(Duration.ofDays(3));
    Instant meanwhile = put("docs/a", "xx");
    put("plain/a", "xx");
    assertThatThrownBy(() -> at("docs/a", before))
        .isInstanceOfSatisfying(
            KittenException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.GONE));
    assertThat(store.housekeeping().clockJump().settledAt()).isNull();

    store.close();
    trust.set(ClockTrust.PLAUSIBLE);
    error.set(Duration.ZERO);
    open();
    awaitSettled();
    assertThat(at("docs/a", meanwhile)).isEqualTo(UNKNOWN);
    assertThat(at("docs/a", pass(Duration.ofSeconds(1)))).isEqualTo("xx");
    assertThat(kept("plain/a")).isOne();
  }

  @Test
  void versionsThatABackupDatesInTheFutureHaveNoPast() throws IOException {
    open();
    Instant wrong = START.plus(JUMP);
    restore("xx", wrong, Optional.empty());
    restore("x", START.minus(Duration.ofDays(9)), Optional.of(wrong));

    assertThat(at("docs/y", START.minus(Duration.ofDays(1)))).isEqualTo(UNKNOWN);
    assertThat(at("docs/y", pass(Duration.ofSeconds(5)))).isEqualTo("xx");
    assertThat(entries(ListScope.of("docs/y").withKind(ListScope.Kind.HISTORY)).get(1).endedAt())
        .isEqualTo(START);
  }

  @Test
  void aVersionThatIsDatedInTheFutureDoesNotBeginAfterItsEnd() throws IOException {
    open();
    error.set(JUMP);
    Instant wrong = put("docs/a", "x").plus(JUMP);
    error.set(Duration.ZERO);
    put("docs/a", "xx");
    awaitSettled();

    restore("x", wrong.minus(Duration.ofDays(1)), Optional.empty(), GivenTimes.NONE);

    assertThat(entries(ListScope.of("docs/y").withKind(ListScope.Kind.HISTORY)).get(0).storedAt())
        .isBeforeOrEqualTo(time.get());
  }

  private void restore(String value, Instant ofId, Optional<Instant> ended) {
    restore(
        value,
        ofId,
        ended,
        new GivenTimes(Optional.of(START.minus(Duration.ofDays(9))), Optional.empty()));
  }

  private void restore(String value, Instant ofId, Optional<Instant> ended, GivenTimes times) {
    GivenVersion place =
        new GivenVersion(
            new VersionId(ofId.toEpochMilli() * Metadata.VERSIONS_PER_MILLI),
            GivenVersion.Kind.VERSION,
            false,
            ended);
    try (ValueWriter writer = store.newValue()) {
      writer.write(value.getBytes(StandardCharsets.UTF_8), 0, value.length());
      var _ =
          store.put(
              Key.of("docs/y"),
              new PutRequest(
                  writer.finish(),
                  RepresentationFields.ofType("a/b"),
                  new Precondition.None(),
                  Optional.empty(),
                  Optional.empty(),
                  times.with(place),
                  false));
    }
  }

  @Test
  void aStoreThatBeganInTheFutureWaitsForTheOperator() throws IOException {
    error.set(JUMP);
    open();
    put("docs/a", "x");
    error.set(Duration.ZERO);
    put("docs/a", "xx");
    assertThat(store.housekeeping().clockJump().settledAt()).isNull();

    trust.set(ClockTrust.CONFIRMED);
    awaitSettled();
    assertThat(at("docs/a", put("docs/a", "xxx"))).isEqualTo("xxx");
    assertThat(store.slots().gaps().gapsUnderPrefix("docs/").founded())
        .isLessThan(time.get().toEpochMilli());
  }
}
