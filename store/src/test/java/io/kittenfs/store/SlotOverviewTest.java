package io.kittenfs.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.leveldb.EngineChoice;
import io.kittenfs.model.Key;
import io.kittenfs.model.Precondition;
import io.kittenfs.store.database.SlotStatus;
import io.kittenfs.store.runtime.StoreOptions;
import io.kittenfs.store.transfer.Slots;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The overview decodes only the slots that changed, and still shows each change at once. */
class SlotOverviewTest {
  @Test
  void showsChangesOfKeysOfKeptValuesAndOfRoles(@TempDir Path directory) throws IOException {
    Key key = Key.of("cat");
    int slot = key.slot();
    StoreOptions options =
        StoreOptions.clusterStore().withKeepDeleted(() -> Optional.of(Duration.ofDays(1)));
    try (Store store =
        TestStores.open(
            directory.resolve("store"), EngineChoice.AUTO, options, InstantSource.system())) {
      Slots slots = store.slots();
      assertThat(slots.all()).isEmpty();
      List<Runnable> changes =
          List.of(
              () -> slots.assign(slot, 1),
              () -> TestStores.put(store, "cat", "meow"),
              () -> store.delete(key, new Precondition.None(), false),
              () -> store.delete(key, new Precondition.None(), true),
              () -> slots.outgoing().beginMove(slot, 7));
      for (Runnable change : changes) {
        List<SlotStatus> before = slots.all();
        change.run();
        assertThat(slots.all()).containsExactly(slots.status(slot)).isNotEqualTo(before);
      }
    }
  }
}
