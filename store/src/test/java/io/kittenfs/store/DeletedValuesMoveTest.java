package io.kittenfs.store;

import static io.kittenfs.store.SlotFixture.DESTINATION;
import static io.kittenfs.store.SlotFixture.SOURCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.keys.ChangeOptions;
import io.kittenfs.leveldb.EngineChoice;
import io.kittenfs.model.Key;
import io.kittenfs.model.Precondition;
import io.kittenfs.model.cluster.SlotArrival;
import io.kittenfs.store.runtime.StoreOptions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Deleted and replaced values move with their slot, so they can be brought back afterwards. */
class DeletedValuesMoveTest {
  private static final int SLOT = 1;

  @TempDir Path directory;
  private final String first = SlotFixture.key(SLOT, 0);
  private final String second = SlotFixture.key(SLOT, 1);
  private final String third = SlotFixture.key(SLOT, 2);
  private Store source;
  private Store destination;

  @BeforeEach
  void open() {
    source = open("source");
    destination = open("destination");
    source.slots().assign(SLOT, 1);
  }

  private Store open(String name) {
    return TestStores.open(
        directory.resolve(name),
        EngineChoice.AUTO,
        new StoreOptions(SlotFixture.SLOTS, false, SlotFixture.INLINE_MAX)
            .withKeepDeleted(() -> Optional.of(Duration.ofDays(1))),
        InstantSource.system());
  }

  @AfterEach
  void close() throws IOException {
    source.close();
    destination.close();
  }

  private void delete(String key) {
    assertThat(source.delete(Key.of(key), new Precondition.None(), false)).isPresent();
  }

  private String restored(String key) {
    assertThat(destination.undo(Key.of(key), ChangeOptions.NONE, Optional.empty()))
        .as(key)
        .isPresent();
    return new String(TestStores.get(destination, key).orElseThrow(), StandardCharsets.UTF_8);
  }

  @Test
  void theyArriveWithTheSlot() throws IOException {
    String large = "large".repeat(100);
    TestStores.put(source, first, large);
    TestStores.put(source, second, "old");
    TestStores.put(source, second, "new");
    TestStores.put(source, third, "third");
    delete(first);

    SlotArrival move = source.slots().outgoing().beginMove(SLOT, DESTINATION);
    destination.slots().incoming().beginImport(move, SOURCE);
    SlotFixture.take(destination, move, SlotFixture.everything(source, move));
    // What changes during the move arrives, too.
    delete(third);
    TestStores.put(source, second, "newest");
    source.slots().outgoing().freeze(move);
    SlotFixture.sendChanges(source, destination, move, 0, 100);
    assertThat(destination.slots().incoming().sealImport(move))
        .isEqualTo(source.slots().digest(SLOT));
    long last = source.slots().outgoing().release(List.of(move));
    destination.slots().incoming().takeOwnership(List.of(move), last);
    source.slots().outgoing().confirm(List.of(move));

    assertThat(restored(first)).isEqualTo(large);
    assertThat(restored(second)).isEqualTo("new");
    assertThat(restored(third)).isEqualTo("third");
  }

  @Test
  void aSlotWithNothingElseIsNotEmpty() {
    TestStores.put(source, first, "value");
    delete(first);
    assertThat(source.slots().status(SLOT).keys()).isZero();
    assertThat(source.slots().status(SLOT).aside()).isEqualTo(1);
    assertThat(source.slots().outgoing().freezeEmpty(List.of(SLOT), DESTINATION)).isEmpty();
  }
}
