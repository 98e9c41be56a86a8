package io.kittenfs.store;

import static org.awaitility.Awaitility.await;

import io.kittenfs.model.Precondition;
import io.kittenfs.store.runtime.StoreOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A copy counts all files that it lacks, also more than it keeps in its list. */
class ManyMissingFilesIT {
  private static final int FILES = 10_500;
  private static final int EMPTY = 2;

  @Test
  void allAreCountedAndThenFetched(@TempDir Path directory) throws IOException {
    StoreOptions own = StoreOptions.ownStore();
    try (StoreCopies copies =
        new StoreCopies(directory, new StoreOptions(own.slots(), own.owned(), 16))) {
      for (int key = 0; key < FILES; key++) {
        TestStores.put(copies.leader(), "key" + key, new byte[100], new Precondition.None());
      }
      copies.close(EMPTY);
      copies.loseFiles(EMPTY);
      copies.cutOff.add(EMPTY);

      copies.open(EMPTY);
      await().until(() -> copies.store(EMPTY).missingBlobs() == FILES);

      copies.cutOff.clear();
      copies.now.updateAndGet(now -> now.plus(Duration.ofMinutes(1)));
      await()
          .until(
              () -> copies.store(EMPTY).missingBlobs() == 0 && copies.files(EMPTY).size() == FILES);
    }
  }
}
