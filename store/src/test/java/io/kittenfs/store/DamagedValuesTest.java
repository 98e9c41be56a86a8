package io.kittenfs.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kittenfs.error.KittenException;
import io.kittenfs.fixture.FilesBelow;
import io.kittenfs.fixture.LogOutput;
import io.kittenfs.leveldb.EngineChoice;
import io.kittenfs.model.Key;
import io.kittenfs.model.Precondition;
import io.kittenfs.store.runtime.StoreOptions;
import java.io.EOFException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.InstantSource;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A store with a single copy reports which values are damaged on its disk. */
class DamagedValuesTest {
  private static final Precondition ANY = new Precondition.None();
  private static final int KEYS = 40;

  @TempDir Path directory;
  private final Random random = new Random(1);
  private Store store;

  @BeforeEach
  void open() {
    store =
        TestStores.open(
            directory.resolve("store"),
            EngineChoice.AUTO,
            StoreOptions.ownStore().withVerifyRate(1 << 30),
            InstantSource.system());
  }

  @AfterEach
  void close() throws IOException {
    store.close();
  }

  private void put(String key, int size) {
    byte[] value = new byte[size];
    random.nextBytes(value);
    TestStores.put(store, key, value, ANY);
  }

  private List<Path> files(String below, String name) {
    return FilesBelow.list(directory.resolve("store").resolve(below)).stream()
        .filter(Files::isRegularFile)
        .filter(file -> file.getFileName().toString().matches(name))
        .toList();
  }

  private static void flipInTheMiddle(Path file) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    bytes[bytes.length / 2] ^= 1;
    Files.write(file, bytes);
  }

  private void verify() {
    store.newCheckpoint(true);
  }

  @Test
  void aLargeValue() throws IOException {
    put("well", 200_000);
    Path well = files("blobs", ".*").get(0);
    put("cats/wrong one", 200_000);
    for (Path file : files("blobs", ".*")) {
      if (!file.equals(well)) {
        flipInTheMiddle(file);
      }
    }
    assertThat(store.damagedValues()).isZero();

    try (LogOutput log = new LogOutput()) {
      verify();
      log.await("The value of the key cats/wrong%20one is damaged on the disk");
      assertThat(store.damagedValues()).isEqualTo(1);
      assertThat(log.count("is damaged on the disk")).isEqualTo(1);
    }
    assertThat(TestStores.get(store, "well")).isPresent();

    put("cats/wrong one", 200_000);
    assertThat(store.damagedValues()).isZero();
  }

  @Test
  void aLargeValueWhoseFileIsGone() throws IOException {
    put("gone", 200_000);
    Files.delete(files("blobs", ".*").get(0));
    verify();
    await().until(() -> store.damagedValues() == 1);
    assertThat(store.delete(Key.of("gone"), ANY, false)).isPresent();
    assertThat(store.damagedValues()).isZero();
  }

  /** A directory in the place of a file behaves like a file that the disk cannot read. */
  @Test
  void aFileOfTheDatabaseThatCannotBeRead() throws IOException {
    put("small", 10);
    Files.createDirectory(directory.resolve("store/db/999999.ldb"));
    verify();
    await().until(() -> store.damagedValues() == 1);
    assertThat(store.damage().orElseThrow()).contains("cannot be read");
  }

  @Test
  void aLargeValueThatIsCutOffWhenItIsRead() throws IOException {
    put("short", 200_000);
    try (FileChannel file =
        FileChannel.open(files("blobs", ".*").get(0), StandardOpenOption.WRITE)) {
      file.truncate(100_000);
    }
    assertThatThrownBy(() -> TestStores.get(store, "short"))
        .hasRootCauseInstanceOf(EOFException.class);
    assertThat(store.damagedValues()).isEqualTo(1);
  }

  @ParameterizedTest
  @CsvSource({"1000, record", "20000, value"})
  void smallValuesInAFileOfTheDatabase(int size, String damagedRow) throws IOException {
    for (int key = 0; key < KEYS; key++) {
      put("key" + key, size);
    }
    put("large", 200_000);
    store.close();
    // Opening the store writes the content of its logs to tables.
    open();
    store.close();
    flipInTheMiddle(files("blobs", ".*").get(0));
    for (Path table : files("", ".*\\.(sst|ldb)")) {
      flipInTheMiddle(table);
    }
    open();

    try (LogOutput log = new LogOutput()) {
      verify();
      // Values behind an unreadable row are checked as well.
      log.await("The value of the key large is damaged on the disk");
      await().until(() -> store.damagedValues() > 1);
      assertThat(store.damagedValues()).isLessThan(KEYS / 2);
      log.await("The " + damagedRow + " of the key key");
      for (int key = 0; key < KEYS; key++) {
        String name = "key" + key;
        if (log.text().contains("The " + damagedRow + " of the key " + name + " ")) {
          assertThatThrownBy(() -> TestStores.get(store, name)).isInstanceOf(KittenException.class);
        } else {
          assertThat(TestStores.get(store, name)).isPresent();
        }
        if (log.text().contains("The record of the key " + name + " ")) {
          assertThatThrownBy(() -> put(name, 10)).isInstanceOf(KittenException.class);
        } else {
          put(name, 10);
          assertThat(TestStores.get(store, name)).isPresent();
        }
      }
    }
  }

  @Test
  void keysThatWereRemovedAndCannotBeReadKeepNoOtherSpace() throws IOException {
    // Values of this size lie in their records.
    for (int key = 0; key < 10 * KEYS; key++) {
      put("key" + key, 1_000);
    }
    store.close();
    open();
    store.close();
    for (Path table : files("", ".*\\.(sst|ldb)")) {
      flipInTheMiddle(table);
    }
    open();

    try (LogOutput log = new LogOutput()) {
      store.clear();
      log.await("cannot be read, so their space is not freed");
    }
    put("large", 200_000);
    assertThat(store.delete(Key.of("large"), ANY, false)).isPresent();
    await().until(() -> files("blobs", ".*").isEmpty());
  }

  @Test
  void damageStaysKnownOverRestartsUntilItIsRepaired() throws IOException {
    put("large", 200_000);
    flipInTheMiddle(files("blobs", ".*").get(0));
    verify();
    await().until(() -> store.damagedValues() == 1);

    store.close();
    open();
    assertThat(store.damagedValues()).isEqualTo(1);

    put("large", 200_000);
    await().until(() -> store.damagedValues() == 0);
    store.close();
    open();
    assertThat(store.damagedValues()).isZero();
  }
}
