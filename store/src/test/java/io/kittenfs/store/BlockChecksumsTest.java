package io.kittenfs.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kittenfs.fixture.FilesBelow;
import io.kittenfs.model.Key;
import io.kittenfs.model.Precondition;
import io.kittenfs.store.blob.OpenValue;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each block of a large value is checked when it is read, also for a range. */
class BlockChecksumsTest {
  private static final int BLOCK = 256 << 10;
  private static final int SIZE = 3 * BLOCK + 5;

  @TempDir Path directory;
  private final byte[] value = new byte[SIZE];
  private Store store;
  private Path file;

  @BeforeEach
  void put() {
    new Random(1).nextBytes(value);
    store = TestStores.open(directory.resolve("store"));
    TestStores.put(store, "large", value, new Precondition.None());
    file = FilesBelow.blobs(directory).get(0);
  }

  @AfterEach
  void close() throws IOException {
    store.close();
  }

  private byte[] read(int from, int to) throws IOException {
    try (OpenValue found = store.get(Key.of("large")).orElseThrow()) {
      return Channels.newInputStream(found.read(from, to - from)).readNBytes(to - from);
    }
  }

  private void flip(int position) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    bytes[position] ^= 1;
    Files.write(file, bytes);
  }

  @Test
  void rangesMayBeginAndEndAnywhere() throws IOException {
    List<Integer> edges = List.of(0, 1, BLOCK - 1, BLOCK, BLOCK + 1, 3 * BLOCK, SIZE - 1, SIZE);
    for (int from : edges) {
      for (int to : edges.subList(edges.indexOf(from), edges.size())) {
        assertThat(read(from, to)).isEqualTo(Arrays.copyOfRange(value, from, to));
      }
    }
  }

  @Test
  void aDamagedBlockFailsOnlyTheRangesThatTouchIt() throws IOException {
    flip(BLOCK + 100);
    assertThat(read(0, BLOCK)).isEqualTo(Arrays.copyOf(value, BLOCK));
    assertThat(store.damagedValues()).isZero();
    assertThatThrownBy(() -> read(BLOCK + 100, BLOCK + 101)).hasMessageContaining("damaged");
    assertThatThrownBy(() -> read(0, SIZE)).hasMessageContaining("damaged");
    assertThat(store.damagedValues()).isOne();
  }

  @Test
  void aFileOfAnEarlierFormatIsCheckedByItsSha256() throws IOException {
    Files.write(file, value);
    assertThat(read(0, SIZE)).isEqualTo(value);
    flip(7);
    assertThatThrownBy(() -> read(0, SIZE)).hasMessageContaining("damaged");
  }

  @Test
  void aValueOfAnEarlierFormatMayEndLikeATrailer() throws IOException {
    byte[] lookalike = Files.readAllBytes(file);
    TestStores.put(store, "large", lookalike, new Precondition.None());
    await().until(() -> !Files.exists(file));
    Files.write(FilesBelow.blobs(directory).get(0), lookalike);
    assertThat(read(0, lookalike.length)).isEqualTo(lookalike);
  }
}
