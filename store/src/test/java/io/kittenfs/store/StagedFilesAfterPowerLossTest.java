package io.kittenfs.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.fixture.FilesBelow;
import io.kittenfs.model.Precondition;
import io.kittenfs.store.blob.BlobFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The last rename of a file is not synced, so a loss of power may undo it. */
class StagedFilesAfterPowerLossTest {
  private static final int PAGE = 4096;

  @TempDir private Path directory;

  private final Random random = new Random(1);
  private final byte[] value = new byte[600_000];

  /** Stores the value, and returns its file under its first name. */
  private Path storeAndUndoRename() throws IOException {
    random.nextBytes(value);
    try (Store store = TestStores.open(directory)) {
      TestStores.put(store, "key", value, new Precondition.None());
    }
    Path file = FilesBelow.blobs(directory).get(0);
    Path staged = Files.move(file, directory.resolve("blobs/staging").resolve(file.getFileName()));
    Files.delete(file.getParent());
    return staged;
  }

  @Test
  void aCompleteFileGetsItsNameAgain() throws IOException {
    Path staged = storeAndUndoRename();

    try (Store store = TestStores.open(directory)) {
      assertThat(TestStores.get(store, "key")).contains(value);
    }
    assertThat(staged).doesNotExist();
  }

  @Test
  void aFileThatLacksAnyPageIsRemoved() throws IOException {
    Path staged = storeAndUndoRename();
    byte[] whole = Files.readAllBytes(staged);

    for (int start = 0; start < whole.length; start += PAGE) {
      byte[] torn = whole.clone();
      Arrays.fill(torn, start, Math.min(start + PAGE, torn.length), (byte) 0);
      Files.write(staged, random.nextBoolean() ? torn : Arrays.copyOf(whole, start));

      new BlobFiles(directory.resolve("blobs")).open();

      assertThat(FilesBelow.list(directory.resolve("blobs"))).as("from byte %d", start).isEmpty();
    }
  }
}
