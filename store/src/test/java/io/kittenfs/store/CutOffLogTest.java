package io.kittenfs.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import io.kittenfs.files.BootId;
import io.kittenfs.files.RunningFile;
import io.kittenfs.fixture.Effort;
import io.kittenfs.leveldb.EngineChoice;
import io.kittenfs.store.runtime.StoreOptions;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A crash may leave any part of the last record of LevelDB's log. If it is cut off at any byte, or
 * has zeros from there on like a mapped file, the store opens, has everything from before, and
 * accepts writes.
 */
class CutOffLogTest {
  private static final int HEADER_BYTES = 7;

  @TempDir Path directory;

  @ParameterizedTest
  @EnumSource(names = {"AUTO", "JAVA"})
  void theLastRecordIsCutOff(EngineChoice engine) throws IOException {
    cutOff(engine, Effort.times(1) > 1 ? 1 : 17);
  }

  /**
   * Cuts the log at the first byte of its last record, and then at every {@code step} bytes behind
   * it.
   */
  private void cutOff(EngineChoice engine, int step) throws IOException {
    Path written = directory.resolve("written");
    try (Store store = open(written, engine)) {
      TestStores.put(store, "first", "1");
      TestStores.put(store, "second", "2");
      TestStores.put(store, "last", "3");
    }
    Path log = logFile(written);
    byte[] whole = Files.readAllBytes(log);
    int start = startOfLastRecord(whole);
    assertThat(whole.length - start).isGreaterThan(HEADER_BYTES);
    for (int cut = start; cut < whole.length; cut += step) {
      byte[] shorter = Arrays.copyOf(whole, cut);
      byte[] zeroed = Arrays.copyOf(shorter, whole.length);
      check(written, engine, shorter, false);
      check(written, engine, zeroed, Arrays.equals(zeroed, whole));
    }
    check(written, engine, whole, true);
  }

  private void check(Path written, EngineChoice engine, byte[] log, boolean last)
      throws IOException {
    Path copy = directory.resolve("copy");
    copy(written, copy);
    Files.write(logFile(copy), log);
    new RunningFile(copy.resolve("db"), BootId.read()).markOpen();
    try (Store store = open(copy, engine)) {
      assertThat(TestStores.get(store, "first")).contains(new byte[] {'1'});
      assertThat(TestStores.get(store, "second")).contains(new byte[] {'2'});
      assertThat(TestStores.get(store, "last").isPresent()).isEqualTo(last);
      assertThat(store.stats().keys()).isEqualTo(last ? 3 : 2);
      assertThat(TestStores.put(store, "last", "again").created()).isEqualTo(!last);
    }
    MoreFiles.deleteRecursively(copy, RecursiveDeleteOption.ALLOW_INSECURE);
  }

  private static Store open(Path store, EngineChoice engine) {
    return TestStores.open(store, engine, StoreOptions.ownStore(), InstantSource.system());
  }

  private static Path logFile(Path store) throws IOException {
    try (Stream<Path> files = Files.list(store.resolve("db"))) {
      return files.filter(file -> file.toString().endsWith(".log")).findAny().orElseThrow();
    }
  }

  /**
   * The format of LevelDB's log: checksum(4) length(2, little-endian) type(1), then the data. The
   * records of this test fit into one block.
   */
  private static int startOfLastRecord(byte[] log) {
    int start = 0;
    int next = 0;
    while (next + HEADER_BYTES < log.length) {
      int length =
          Short.toUnsignedInt(
              ByteBuffer.wrap(log).order(ByteOrder.LITTLE_ENDIAN).getShort(next + 4));
      if (length == 0) {
        break;
      }
      start = next;
      next += HEADER_BYTES + length;
    }
    return start;
  }

  private static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.toList()) {
        Files.copy(file, to.resolve(from.relativize(file).toString()));
      }
    }
  }
}
