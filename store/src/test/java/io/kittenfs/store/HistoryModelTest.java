package io.kittenfs.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.common.base.Strings;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import io.kittenfs.api.VersionEntry;
import io.kittenfs.fixture.Effort;
import io.kittenfs.keys.ChangeOptions;
import io.kittenfs.leveldb.EngineChoice;
import io.kittenfs.model.Key;
import io.kittenfs.model.ListScope;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.Precondition;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.model.VersionId;
import io.kittenfs.model.bucket.Usage;
import io.kittenfs.model.bucket.Versioning;
import io.kittenfs.model.bucket.WriteRules;
import io.kittenfs.model.cluster.SlotArrival;
import io.kittenfs.model.cluster.SlotDigest;
import io.kittenfs.model.history.GivenTimes;
import io.kittenfs.model.history.GivenVersion;
import io.kittenfs.model.history.Removal;
import io.kittenfs.store.ModelHistory.Entry;
import io.kittenfs.store.ModelHistory.Place;
import io.kittenfs.store.blob.OpenValue;
import io.kittenfs.store.blob.ValueWriter;
import io.kittenfs.store.command.Twins;
import io.kittenfs.store.maintenance.CountersCheck;
import io.kittenfs.store.runtime.StoreOptions;
import io.kittenfs.wire.ListedKey;
import io.kittenfs.wire.ListingPage;
import io.kittenfs.wire.VersionsOfKey;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Random changes leave the histories that a model predicts, while versioning is turned on and
 * suspended, and while their slot moves between two stores.
 */
class HistoryModelTest {
  private static final int STEPS = 500;
  private static final int SLOT = 0;
  private static final int INLINE_MAX = 2 * ValueRowsTest.SIZE;
  private static final List<Key> KEYS =
      Stream.of("box/a", "box/a/1", "box/a/2", "box/b").map(Key::of).toList();

  private enum Step {
    PUT,
    PUT_AGAIN,
    HOLDING_PUT,
    DELETE,
    HOLDING_DELETE,
    MARK,
    REMOVE_VERSION,
    REMOVE_OLD_VERSION,
    UNDO,
    RESTORE,
    TAG,
    REPAIR,
    RARE,
    MOVE
  }

  @TempDir Path directory;

  @Test
  void historiesAreThoseOfTheModel() throws IOException {
    for (long seed : Effort.seeds(1).toArray()) {
      try (Store one = open(seed + "a");
          Store other = open(seed + "b")) {
        new Run(new Random(seed), one, other).play("seed " + seed);
      }
    }
  }

  private Store open(String name) {
    return TestStores.open(
        directory.resolve(name),
        EngineChoice.AUTO,
        new StoreOptions(1, false, INLINE_MAX)
            .withKeepDeleted(() -> Optional.of(Duration.ofDays(1))),
        InstantSource.system());
  }

  private static final class Run {
    private final Random random;
    private final Map<Key, ModelHistory> model = Maps.toMap(KEYS, key -> new ModelHistory());
    private Store store;
    private Store other;
    private Versioning versioning = Versioning.OFF;
    private int step;

    /** The move that is copying, and the position up to which it has sent all. */
    private Optional<SlotArrival> move = Optional.empty();

    private long sent;

    Run(Random random, Store store, Store other) {
      this.random = random;
      this.store = store;
      this.other = other;
    }

    void play(String name) throws IOException {
      store.slots().assign(SLOT, 1);
      other.slots().gaps().catchUp();
      for (step = 1; step <= STEPS; step++) {
        Step kind = any(List.of(Step.values()));
        Key key = any(KEYS);
        take(kind, key, model.get(key));
        String what = "%s, step %d: %s of %s while %s".formatted(name, step, kind, key, versioning);
        checkList(what);
        checkReads(what, key);
        if (step > STEPS / 5 && step % 40 == 0) {
          versioning = versioning == Versioning.ENABLED ? Versioning.SUSPENDED : Versioning.ENABLED;
          Stream.of(store, other)
              .forEach(each ->
                  each.slots()
                      .rules()
                      .applyRules(
                          new WriteRules(
                              step,
                              ImmutableSortedMap.of(),
                              ImmutableSortedMap.of("box", versioning))));
        }
      }
      Usage expected =
          model.values().stream().map(ModelHistory::usage).reduce(Usage.ZERO, Usage::plus);
      await()
          .untilAsserted(() ->
              assertThat(store.buckets().usage("", 1).of("box").withOverheadBytes(0))
                  .isEqualTo(expected));
      assertThat(new CountersCheck(store.parts.database, () -> false).run()).isEmpty();
    }

    private <T> T any(List<T> all) {
      return all.get(random.nextInt(all.size()));
    }

    private void take(Step kind, Key key, ModelHistory history) throws IOException {
      Optional<Entry> entry =
          history.all().isEmpty() ? Optional.empty() : Optional.of(any(history.all()));
      switch (kind) {
        case PUT, PUT_AGAIN, HOLDING_PUT -> put(key, history, kind == Step.HOLDING_PUT);
        case DELETE, HOLDING_DELETE, MARK -> delete(key, history, kind);
        case REMOVE_VERSION ->
            entry
                .filter(it -> it.isVersion() && versioning != Versioning.OFF)
                .ifPresent(version -> {
                  assertThat(
                          store.remove(
                              key, ChangeOptions.NONE, Removal.ofVersion(version.versionId())))
                      .isPresent();
                  history.remove(version::equals);
                });
        case REMOVE_OLD_VERSION ->
            entry.filter(Entry::isVersion).ifPresent(version -> removeOld(key, history, version));
        case UNDO -> restore(key, history, history.former(), Optional.empty());
        case RESTORE ->
            entry
                .filter(it -> it.text() != null && it.place() != Place.PRESENT)
                .ifPresent(old ->
                    restore(key, history, Optional.of(old), Optional.of(new VersionId(old.id()))));
        case TAG ->
            entry
                .filter(Entry::isVersion)
                .ifPresent(version ->
                    assertThat(
                            TestStores.tag(
                                store, key, Optional.of(version.versionId()), "step=" + step))
                        .isPresent());
        case REPAIR ->
            entry.filter(it -> it.text() != null).ifPresent(wrong -> repair(key, history, wrong));
        case RARE -> {
          Removal removal =
              any(List.of(Removal.OF_HELD_VALUES, Removal.OF_HELD_VALUES, Removal.FOREVER));
          var _ = store.remove(key, ChangeOptions.NONE, removal);
          history.remove(each -> removal.equals(Removal.FOREVER) || each.place() == Place.HELD);
        }
        case MOVE -> move();
      }
    }

    private void put(Key key, ModelHistory history, boolean holds) {
      String text =
          step + "x".repeat(any(List.of(0, ValueRowsTest.SIZE, ValueRowsTest.SIZE, INLINE_MAX)));
      history.change(put(key, text, GivenTimes.NONE, holds).historyId(), text, versioning, holds);
    }

    private Metadata put(Key key, String text, GivenTimes times, boolean holds) {
      try (ValueWriter writer = store.newValue()) {
        writer.write(text.getBytes(StandardCharsets.UTF_8), 0, text.length());
        PutRequest request =
            new PutRequest(
                writer.finish(),
                RepresentationFields.ofType("a/b"),
                new Precondition.None(),
                Optional.empty(),
                Optional.empty(),
                times,
                holds);
        return store.put(key, request).metadata();
      }
    }

    private void repair(Key key, ModelHistory history, Entry wrong) {
      String text = Character.toString('a' + random.nextInt(26)) + wrong.text().substring(1);
      GivenTimes place =
          GivenTimes.NONE.with(
              new GivenVersion(
                  new VersionId(wrong.id()), GivenVersion.Kind.REPAIR, false, Optional.empty()));
      assertThatThrownBy(() -> put(key, text + "+", place, false)).hasMessageContaining("size");
      assertThat(put(key, text, place, false).historyId()).isEqualTo(wrong.id());
      history.repair(wrong, text);
    }

    private void delete(Key key, ModelHistory history, Step kind) {
      boolean holds = kind == Step.HOLDING_DELETE;
      Optional<Metadata> result =
          store.remove(
              key,
              new ChangeOptions(new Precondition.None(), Optional.empty(), holds),
              kind == Step.MARK ? Removal.WITH_DELETE_MARKER : Removal.OF_PRESENT_VALUE);
      assertThat(result.isPresent())
          .isEqualTo(
              history.present().isPresent() || (kind == Step.MARK && versioning != Versioning.OFF));
      result.ifPresent(marker -> history.change(marker.historyId(), null, versioning, holds));
    }

    private void removeOld(Key key, ModelHistory history, Entry version) {
      Optional<String> before = history.present().map(Entry::text);
      if (store
          .remove(key, ChangeOptions.NONE, Removal.ofOldVersion(new VersionId(version.id())))
          .isPresent()) {
        history.remove(version::equals);
      } else if (!isHeld(key, version)) {
        assertThat(history.first(Entry::isVersion)).contains(version);
      }
      assertThat(history.present().map(Entry::text)).isEqualTo(before);
    }

    private boolean isHeld(Key key, Entry version) {
      return listed(ListScope.of(key.text()).withKind(ListScope.Kind.HISTORY), Optional.empty())
          .stream()
          .anyMatch(entry -> entry.held() && VersionId.of(entry.version()).value() == version.id());
    }

    private void restore(
        Key key, ModelHistory history, Optional<Entry> wanted, Optional<VersionId> id) {
      Optional<Metadata> restored = store.undo(key, ChangeOptions.NONE, id);
      assertThat(restored.isPresent()).isEqualTo(wanted.isPresent());
      wanted.ifPresent(old -> {
        if (old.isVersion() && history.twins(old) < Twins.MAX_FREE_RESTORES) {

          history.restoreTwin(restored.orElseThrow().historyId(), old, versioning);
          return;
        }
        history.remove(entry -> entry.equals(old) && !old.isVersion());
        history.change(restored.orElseThrow().historyId(), old.text(), versioning, false);
      });
    }

    /** Each call takes one step, so that other changes come between them. */
    private void move() throws IOException {
      if (move.isEmpty()) {
        move = Optional.of(store.slots().outgoing().beginMove(SLOT, SlotFixture.DESTINATION));
        other.slots().incoming().beginImport(move.get(), SlotFixture.SOURCE);
        SlotFixture.take(other, move.get(), SlotFixture.everything(store, move.get()));
        sent = 0;
        return;
      }
      SlotArrival arrival = move.get();
      sent = SlotFixture.sendChanges(store, other, arrival, sent, 3);
      if (random.nextBoolean()) {
        store.slots().outgoing().freeze(arrival);
        SlotDigest copied = other.slots().incoming().sealImport(arrival);
        assertThat(copied).isEqualTo(store.slots().digest(SLOT));
        assertThat(copied.history()).isNotNull();
        other
            .slots()
            .incoming()
            .takeOwnership(List.of(arrival), store.slots().outgoing().release(List.of(arrival)));
        store.slots().outgoing().confirm(List.of(arrival));
        Store source = store;
        store = other;
        other = source;
        move = Optional.empty();
      }
    }

    private void checkList(String what) {
      List<String> expected = new ArrayList<>();
      model.forEach((key, history) ->
          history
              .all()
              .forEach(entry ->
                  expected.add(
                      describe(
                          key.text(),
                          entry.id(),
                          entry.isVersion(),
                          entry.place() == Place.HELD,
                          entry.isVersion() && entry.isNull(),
                          history.first(Entry::isVersion).equals(Optional.of(entry)),
                          entry.text() == null ? -1 : entry.text().length()))));
      assertThat(listed(ListScope.of("box/").withKind(ListScope.Kind.HISTORY), Optional.empty()))
          .as(what)
          .map(entry ->
              describe(
                  entry.key(),
                  VersionId.of(entry.version()).value(),
                  entry.kind() != VersionEntry.Kind.UNDO,
                  entry.kind() == VersionEntry.Kind.UNDO && entry.held(),
                  entry.nullVersion(),
                  entry.latest(),
                  entry.value() == null ? -1 : entry.value().size()))
          .containsExactlyElementsOf(expected);
      assertThat(
              store
                  .list(ListScope.of("").ofDeleted(), Optional.empty(), new PageLimits(99, 9999))
                  .entries())
          .as(what)
          .map(Metadata::key)
          .containsExactlyElementsOf(
              Maps.filterValues(
                      model, history -> history.present().isEmpty() && history.former().isPresent())
                  .keySet());
    }

    private static String describe(Object... facts) {
      return Arrays.toString(facts);
    }

    /** In pages of random sizes. */
    private List<VersionEntry> listed(ListScope scope, Optional<Key> after) {
      ListingPage page =
          store.listHistory(scope, after, new PageLimits(1 + random.nextInt(30), 9999));
      List<VersionEntry> all = new ArrayList<>();
      for (ListedKey key : page.entries()) {
        VersionsOfKey history = VersionsOfKey.of(key);
        all.addAll(history.versions());
        if (history.more()) {
          all.addAll(
              listed(
                  scope.ofKeyBeforeId(
                      key.key(), VersionId.of(Iterables.getLast(all).version()).value()),
                  Optional.empty()));
        }
      }
      if (page.next() != null) {
        all.addAll(listed(scope, Optional.of(Key.of(page.next()))));
      }
      return all;
    }

    private void checkReads(String what, Key key) throws IOException {
      ModelHistory history = model.get(key);
      assertThat(text(store.get(key))).as(what).isEqualTo(history.present().map(Entry::text));
      for (Entry entry : history.all()) {
        Optional<String> text = Optional.of(Strings.nullToEmpty(entry.text()));
        assertThat(text(store.getVersion(key, Optional.of(new VersionId(entry.id())), true)))
            .as(what)
            .isEqualTo(text);
        assertThat(
                text(
                    store.getVersion(
                        key,
                        Optional.of(
                            entry.isVersion() ? entry.versionId() : new VersionId(entry.id())),
                        false)))
            .as(what)
            .isEqualTo(text.filter(any -> entry.isVersion()));
      }
    }

    private static Optional<String> text(Optional<OpenValue> found) throws IOException {
      if (found.isEmpty()) {
        return Optional.empty();
      }
      try (OpenValue value = found.get()) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        value.writeTo(bytes, 0, value.metadata().size());
        return Optional.of(bytes.toString(StandardCharsets.UTF_8));
      }
    }
  }
}
