package io.kittenfs.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.collect.Lists;
import io.kittenfs.keys.ChangeOptions;
import io.kittenfs.keys.KeyCall;
import io.kittenfs.keys.KeyOutcome;
import io.kittenfs.leveldb.DeadRuns;
import io.kittenfs.model.Key;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.store.keys.BodyRules;
import io.kittenfs.store.keys.StoreKeys;
import io.kittenfs.store.record.RowKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Deleted names neither slow down the lists of other folders, nor make each start read all rows.
 */
class DeadNamesTest {

  private static final byte NAMES = RowKeys.names()[0];

  @TempDir private Path directory;

  private Store open() {
    return TestStores.open(directory.resolve("store"));
  }

  private static void each(Store store, String folder, int count, Function<Key, KeyCall> call) {
    StoreKeys keys =
        new StoreKeys(use -> use.use(store), BodyRules.withImports(1, Optional.empty()));
    List<KeyCall> calls =
        IntStream.range(0, count).mapToObj(i -> call.apply(Key.of(folder + i))).toList();
    Lists.partition(calls, 1_000).forEach(step -> keys.runAll(step).forEach(KeyOutcome::orThrow));
  }

  private static void fill(Store store, String folder, int count) {
    each(
        store,
        folder,
        count,
        key ->
            new KeyCall.Put(
                key, ChangeOptions.NONE, RepresentationFields.NONE, Optional.empty(), new byte[0]));
  }

  /** These are far less than the mebibyte from which a whole family is compacted. */
  @Test
  void aLongRunIsTakenEvenIfItIsASmallShare() throws IOException {
    try (Store store = open()) {
      fill(store, "b/", 8_000);
      DeadRuns runs = store.parts.database.deadRuns();
      each(store, "b/", 8_000, key -> new KeyCall.Delete(key, ChangeOptions.NONE, true));
      await().until(() -> !runs.hasNewSamples());
    }
  }

  @Test
  void aCleanStopKeepsTheirCount() throws IOException {
    try (Store store = open()) {
      fill(store, "a/", 2_000);
    }
    try (Store store = open()) {
      assertThat(store.parts.database.deadBytes().of(NAMES)).isZero();
    }
  }

  @Test
  void aCountFromBeforeTheLastWritesIsNotUsed() throws IOException {
    Path file = directory.resolve("store/db/DEAD-BYTES");
    open().close();
    byte[] outdated = Files.readAllBytes(file);
    try (Store store = open()) {
      fill(store, "a/", 2_000);
    }
    Files.write(file, outdated);
    try (Store store = open()) {
      assertThat(store.parts.database.deadBytes().of(NAMES)).isPositive();
    }
  }
}
