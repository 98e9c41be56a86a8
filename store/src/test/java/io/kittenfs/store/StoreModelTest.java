package io.kittenfs.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Sets;
import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import io.kittenfs.error.PreconditionFailedException;
import io.kittenfs.fixture.Choices;
import io.kittenfs.fixture.Seeds;
import io.kittenfs.keys.ChangeOptions;
import io.kittenfs.leveldb.EngineChoice;
import io.kittenfs.model.Key;
import io.kittenfs.model.ListScope;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.Precondition;
import io.kittenfs.store.record.PutOutcome;
import io.kittenfs.store.runtime.StoreOptions;
import io.kittenfs.store.transfer.StoreExport;
import io.kittenfs.store.transfer.StoreImport;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Random commands, restarts and changes of the engine: the store behaves like a sorted map. */
class StoreModelTest {
  private static final int INLINE_MAX = 2 * ValueRowsTest.SIZE;
  private static final List<String> KEYS =
      List.of("a", "b", "a/b", "a/", "é", "\u0000", "…", "ab", "\uD83D\uDC31", "b/c/d");

  enum Kind {
    PUT,
    CREATE,
    REPLACE_IF_SAME,
    DELETE,
    DELETE_FOREVER,
    UNDO,
    CLEAR,
    REOPEN,
    IMPORT,
    ABANDON_IMPORT
  }

  record Step(Kind kind, String key, int size) {}

  private record Expected(byte[] value, String etag) {}

  @TempDir Path scratch;

  private static final class Run implements AutoCloseable {
    private final Path directory;
    private final int slots;
    private final Random random = new Random(7);
    private final TreeMap<Key, Expected> model = new TreeMap<>();

    /** The value of each key before it was last deleted or replaced. */
    private final Map<Key, Expected> kept = new HashMap<>();

    private final Set<String> etags = new HashSet<>();
    private Store store;
    private int opens;

    Run(Path directory, int slots) {
      this.directory = directory;
      this.slots = slots;
      reopen();
    }

    private void reopen() {
      EngineChoice choice = opens++ % 2 == 0 ? EngineChoice.AUTO : EngineChoice.JAVA;
      store =
          TestStores.open(
              directory.resolve("store"),
              choice,
              new StoreOptions(slots, true, INLINE_MAX)
                  .withKeepDeleted(() -> Optional.of(Duration.ofDays(1))),
              InstantSource.system());
    }

    void take(Step step) throws IOException {
      Key key = Key.of(step.key());
      Optional<Expected> present = Optional.ofNullable(model.get(key));
      switch (step.kind()) {
        case PUT -> put(step, new Precondition.None(), true);
        case CREATE -> put(step, new Precondition.Absent(), present.isEmpty());
        case REPLACE_IF_SAME ->
            put(
                step,
                new Precondition.Matches(List.of(present.map(Expected::etag).orElse("\"0\""))),
                present.isPresent());
        case DELETE -> {
          assertThat(store.delete(key, new Precondition.None(), false).isPresent())
              .isEqualTo(present.isPresent());
          Optional.ofNullable(model.remove(key)).ifPresent(was -> kept.put(key, was));
        }
        case DELETE_FOREVER -> {
          assertThat(store.delete(key, new Precondition.None(), true).isPresent())
              .isEqualTo(present.isPresent() || kept.containsKey(key));
          model.remove(key);
          kept.remove(key);
        }
        case UNDO -> undo(key, present);
        case CLEAR -> {
          assertThat(store.clear()).isEqualTo(model.size());
          model.clear();
          kept.clear();
        }
        case REOPEN -> {
          store.close();
          reopen();
        }
        case IMPORT -> importSelf(true);
        case ABANDON_IMPORT -> importSelf(false);
      }
    }

    private void undo(Key key, Optional<Expected> present) {
      Optional<Metadata> restored = store.undo(key, ChangeOptions.NONE, Optional.empty());
      Optional<Expected> before = Optional.ofNullable(kept.get(key));
      assertThat(restored.isPresent()).isEqualTo(before.isPresent());
      if (before.isPresent()) {
        String etag = restored.orElseThrow().etag();
        assertThat(etags.add(etag)).as("an ETag never repeats").isTrue();
        model.put(key, new Expected(before.get().value(), etag));
        kept.remove(key);
        present.ifPresent(was -> kept.put(key, was));
      }
    }

    private void put(Step step, Precondition condition, boolean allowed) {
      byte[] value = new byte[step.size()];
      random.nextBytes(value);
      try {
        PutOutcome stored = TestStores.put(store, step.key(), value, condition);
        assertThat(allowed).isTrue();
        assertThat(stored.created()).isEqualTo(!model.containsKey(Key.of(step.key())));
        assertThat(etags.add(stored.metadata().etag())).as("an ETag never repeats").isTrue();
        Expected replaced =
            model.put(Key.of(step.key()), new Expected(value, stored.metadata().etag()));
        if (replaced != null) {
          kept.put(Key.of(step.key()), replaced);
        }
      } catch (PreconditionFailedException e) {
        assertThat(allowed).isFalse();
      }
    }

    /** Replaces the slot of key "a" with a copy of itself, or only begins to. */
    private void importSelf(boolean commit) throws IOException {
      int slot = Key.of("a").hash().slot(slots);
      ByteArrayOutputStream stream = new ByteArrayOutputStream();
      try (StoreExport export = store.export(slot)) {
        export.writeTo(stream);
      }
      try (StoreImport session = store.startImport(slot, true)) {
        session.readFrom(new ByteArrayInputStream(stream.toByteArray()));
        if (commit) {
          session.commit(true);
          kept.keySet().removeIf(key -> key.hash().slot(slots) == slot);
          model.replaceAll((key, was) -> {
            String etag = store.metadata(key).orElseThrow().etag();
            if (key.hash().slot(slots) == slot) {
              assertThat(etags.add(etag)).as("a copy has a version of its own").isTrue();
            }
            return new Expected(was.value(), etag);
          });
        }
      }
    }

    void check() {
      long bytes = 0;
      for (String key : KEYS) {
        Optional<Expected> expected = Optional.ofNullable(model.get(Key.of(key)));
        assertThat(TestStores.get(store, key).map(ByteBuffer::wrap))
            .isEqualTo(expected.map(Expected::value).map(ByteBuffer::wrap));
        assertThat(store.metadata(Key.of(key)).map(Metadata::etag))
            .isEqualTo(expected.map(Expected::etag));
        bytes += expected.map(found -> found.value().length).orElse(0);
      }
      assertThat(store.stats().keys()).isEqualTo(model.size());
      assertThat(store.stats().bytes()).isEqualTo(bytes);
      assertThat(listed("")).containsExactlyElementsOf(model.keySet());
      assertThat(
              store
                  .list(ListScope.of("").ofDeleted(), Optional.empty(), new PageLimits(100, 10_000))
                  .entries())
          .extracting(Metadata::key)
          .containsExactlyInAnyOrderElementsOf(Sets.difference(kept.keySet(), model.keySet()));
      assertThat(listed("a"))
          .containsExactlyElementsOf(
              model.keySet().stream().filter(key -> key.text().startsWith("a")).toList());
    }

    private List<Key> listed(String prefix) {
      return Stream.iterate(
              Optional.of(store.list(prefix, Optional.empty(), 2)),
              Optional::isPresent,
              page -> page.get().next().map(next -> store.list(prefix, Optional.of(next), 2)))
          .flatMap(page -> page.get().entries().stream())
          .map(Metadata::key)
          .toList();
    }

    @Override
    public void close() throws IOException {
      store.close();
    }
  }

  @Test
  void oneSlot() {
    Seeds.eachSequence(40, StoreModelTest::steps, steps -> run(steps, 1));
  }

  @Test
  void manySlots() {
    Seeds.eachSequence(15, StoreModelTest::steps, steps -> run(steps, 1024));
  }

  private void run(List<Step> steps, int slots) throws IOException {
    Path directory = Files.createTempDirectory(scratch, "model");
    try (Run run = new Run(directory, slots)) {
      for (Step step : steps) {
        run.take(step);
        run.check();
      }
    } finally {
      MoreFiles.deleteRecursively(directory, RecursiveDeleteOption.ALLOW_INSECURE);
    }
  }

  private static List<Step> steps(Choices choices) {
    return choices.list(0, 40, () -> step(choices));
  }

  private static Step step(Choices choices) {
    int number = choices.nextInt(19);
    Kind kind;
    if (number < 12) {
      kind = choices.of(Kind.PUT, Kind.CREATE, Kind.REPLACE_IF_SAME);
    } else if (number < 16) {
      kind = choices.of(Kind.DELETE, Kind.DELETE, Kind.UNDO);
    } else {
      kind = choices.of(Kind.values());
    }
    return new Step(
        kind,
        KEYS.get(choices.nextInt(KEYS.size())),
        choices.of(0, 1, INLINE_MAX, INLINE_MAX + 1, 5000));
  }
}
