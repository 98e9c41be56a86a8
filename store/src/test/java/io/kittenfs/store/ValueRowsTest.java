package io.kittenfs.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.common.primitives.Bytes;
import com.google.common.primitives.UnsignedBytes;
import io.kittenfs.error.KittenException;
import io.kittenfs.fixture.FilesBelow;
import io.kittenfs.keys.ChangeOptions;
import io.kittenfs.leveldb.Changes;
import io.kittenfs.leveldb.Cursor;
import io.kittenfs.leveldb.DatabaseFiles;
import io.kittenfs.leveldb.EngineChoice;
import io.kittenfs.model.Key;
import io.kittenfs.model.Precondition;
import io.kittenfs.store.blob.OpenValue;
import io.kittenfs.store.maintenance.CountersCheck;
import io.kittenfs.store.record.RowKeys;
import io.kittenfs.store.record.StoredRecord;
import io.kittenfs.store.record.ValueRowTotals;
import io.kittenfs.store.runtime.StoreOptions;
import io.kittenfs.store.value.InlineValue;
import io.kittenfs.store.value.StoredValue;
import io.kittenfs.store.value.ValueRow;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A small value that is not tiny lies in a row of its own, which is written once. */
class ValueRowsTest {
  /** The size of a value that gets a row. */
  static final int SIZE = 1_025;

  private static final Key KEY = Key.of("key");
  private static final Precondition ANY = new Precondition.None();

  @TempDir Path directory;

  private final AtomicBoolean isUpgraded = new AtomicBoolean(true);
  @AutoClose private Store store;

  private void open() {
    store =
        TestStores.open(
            directory.resolve("store"),
            EngineChoice.AUTO,
            StoreOptions.ownStore()
                .withVerifyRate(1 << 30)
                .withKeepDeleted(() -> Optional.of(Duration.ofHours(1)))
                .withUpgrade(isUpgraded::get),
            InstantSource.system());
  }

  private byte[] put(char filling) {
    String value = String.valueOf(filling).repeat(SIZE);
    TestStores.put(store, KEY.text(), value);
    return value.getBytes(StandardCharsets.UTF_8);
  }

  private StoredValue placeOfValue() {
    return store.parts.reader.record(KEY.hash()).orElseThrow().value();
  }

  private Optional<ValueRowTotals> totals() {
    return store.parts.view.valueRowTotals();
  }

  private void assertRows(int written, int left) {
    assertThat(totals()).contains(new ValueRowTotals(written, (long) left * SIZE));
    assertThat(new CountersCheck(store.parts.database, () -> false).run()).isEmpty();
  }

  @Test
  void aTinyValueStaysInItsRecord() {
    open();
    TestStores.put(store, KEY.text(), "x".repeat(SIZE - 1));

    assertThat(placeOfValue()).isInstanceOf(InlineValue.class);
    assertRows(0, 0);
  }

  @Test
  void tagsDeletionAndUndoDoNotWriteTheValueAgain() {
    open();
    byte[] value = put('a');

    assertThat(TestStores.tag(store, KEY, Optional.empty(), "a=b")).isPresent();
    assertThat(store.delete(KEY, ANY, false)).isPresent();
    assertThat(store.undo(KEY, ChangeOptions.NONE, Optional.empty())).isPresent();

    assertThat(TestStores.get(store, KEY.text())).contains(value);
    assertRows(1, 1);
  }

  @Test
  void aRowGoesWithItsLastRecord() {
    open();
    put('a');
    put('b');
    put('c');
    assertRows(3, 2);

    assertThat(store.delete(KEY, ANY, true)).isPresent();
    assertRows(3, 0);
  }

  @Test
  void rowsBeginWhenAllWorkersAreUpgraded() {
    isUpgraded.set(false);
    open();
    byte[] before = put('a');
    assertThat(totals()).isEmpty();

    isUpgraded.set(true);
    store.parts.janitor.wake();
    await().until(() -> totals().isPresent());
    assertThat(placeOfValue()).isInstanceOf(InlineValue.class);
    assertThat(TestStores.get(store, KEY.text())).contains(before);

    put('b');
    assertThat(placeOfValue()).isInstanceOf(ValueRow.class);
    assertThat(store.undo(KEY, ChangeOptions.NONE, Optional.empty())).isPresent();
    assertThat(TestStores.get(store, KEY.text())).contains(before);
    assertRows(2, 2);
  }

  @Test
  void aReaderWhoseRowIsRemovedFindsTheNewerValue() throws IOException {
    open();
    put('a');
    // More often than a reader tries to open a file.
    AtomicInteger races = new AtomicInteger(50);

    Optional<OpenValue> found =
        store.parts.reader.get(
            KEY.hash(),
            hash -> {
              Optional<StoredRecord> record = store.parts.reader.record(hash);
              if (races.getAndDecrement() > 0) {
                put('b');
                put('c');
              }
              return record;
            });

    ByteArrayOutputStream read = new ByteArrayOutputStream();
    try (OpenValue value = found.orElseThrow()) {
      value.writeTo(read, 0, SIZE);
    }
    assertThat(read.toString(StandardCharsets.UTF_8)).isEqualTo("c".repeat(SIZE));
    assertThat(store.damagedValues()).isZero();
  }

  @ParameterizedTest
  @ValueSource(ints = {-1, 0, SIZE - 1, SIZE})
  void aReadRefusesAMissingOrChangedRow(int length) throws IOException {
    damageRow(length);

    assertThatThrownBy(() -> TestStores.get(store, KEY.text())).hasMessageContaining("damaged");
    assertThat(store.tryGet(KEY)).isEmpty();
    assertThat(store.damagedValues()).isEqualTo(1);

    assertThat(store.delete(KEY, ANY, true)).isPresent();
    assertThat(store.damagedValues()).isZero();
  }

  @ParameterizedTest
  @ValueSource(ints = {-1, 0, SIZE - 1, SIZE})
  void theVerificationFindsAMissingOrChangedRow(int length) throws IOException {
    damageRow(length);

    store.newCheckpoint(true);

    await().until(() -> store.damagedValues() == 1);
  }

  @Test
  void noFamilyFollowsTheRowsOfValues() {
    assertThat(UnsignedBytes.max(Bytes.concat(RowKeys.diskFamilies(), RowKeys.residentFamilies())))
        .isEqualTo(RowKeys.valueRows()[0]);
  }

  /** The damage would fail a cursor that reads the deleted values. */
  @Test
  void aScanOfTheLastIndexDoesNotReadDeletedValues() throws IOException {
    open();
    for (int key = 0; key < 40; key++) {
      TestStores.put(store, "key" + key, new byte[20_000], ANY);
    }
    store.close();
    // Opening the store writes the content of its logs to a table.
    store = TestStores.open(directory.resolve("store"));
    for (int key = 0; key < 30; key++) {
      assertThat(store.delete(Key.of("key" + key), ANY, true)).isPresent();
    }
    store.close();
    for (Path table : FilesBelow.list(directory.resolve("store/db"))) {
      if (DatabaseFiles.isTable(table) && Files.size(table) > 40 * 20_000) {
        byte[] bytes = Files.readAllBytes(table);
        bytes[bytes.length / 2] ^= 1;
        Files.write(table, bytes);
      }
    }
    store = TestStores.open(directory.resolve("store"));

    try (Cursor cursor = store.parts.database.cursor()) {
      cursor.seek(RowKeys.writeTimes());
      assertThat(cursor.nextWithin(RowKeys.writeTimes())).isFalse();
      assertThatThrownBy(() -> cursor.get(RowKeys.valueRows())).isInstanceOf(KittenException.class);
    }
  }

  /** Stores a value, and replaces its row with so many zeros; a negative length removes it. */
  private void damageRow(int length) throws IOException {
    open();
    put('a');
    Changes damage = new Changes();
    if (length < 0) {
      damage.delete(RowKeys.valueRow(1));
    } else {
      damage.put(RowKeys.valueRow(1), new byte[length]);
    }
    store.parts.database.write(damage, false);
  }
}
