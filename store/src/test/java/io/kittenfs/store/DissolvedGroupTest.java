package io.kittenfs.store;

import static io.kittenfs.store.SlotFixture.SOURCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.leveldb.EngineChoice;
import io.kittenfs.model.cluster.SlotArrival;
import io.kittenfs.store.record.SlotRole;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A group can be dissolved only without slots, and never accepts one after that. */
class DissolvedGroupTest {
  private static final int SLOT = 2;

  @TempDir Path directory;
  private Store store;

  @BeforeEach
  void open() {
    store = SlotFixture.open(directory.resolve("store"), EngineChoice.AUTO, InstantSource.system());
  }

  @AfterEach
  void close() throws IOException {
    store.close();
  }

  private static void refuses(ThrowingCallable step) {
    assertThatThrownBy(step)
        .isInstanceOfSatisfying(
            KittenException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.CONFLICT));
  }

  private void dissolve() {
    store.slots().dissolve();
  }

  private void staysAsItIs() {
    refuses(this::dissolve);
    assertThat(store.slots().isDissolved()).isFalse();
  }

  @Test
  void notWhileItOwnsASlot() {
    store.slots().assign(SLOT, 1);
    staysAsItIs();
  }

  @Test
  void notBeforeTheNextOwnerIsKnownToHaveTheSlot() {
    store.slots().assign(SLOT, 1);
    SlotArrival move = store.slots().outgoing().beginMove(SLOT, SlotFixture.DESTINATION);
    store.slots().outgoing().freeze(move);
    store.slots().outgoing().release(List.of(move));
    staysAsItIs();
    store.slots().outgoing().confirm(List.of(move));
    dissolve();
    assertThat(store.slots().isDissolved()).isTrue();
  }

  @Test
  void aSlotThatArrivesIsGivenUp() {
    SlotArrival arrival = new SlotArrival(SLOT, 5, 7);
    store.slots().incoming().beginImport(arrival, SOURCE);
    dissolve();
    assertThat(store.slots().isDissolved()).isTrue();
    assertThat(store.slots().status(SLOT).role()).isEqualTo(SlotRole.NONE);
    // The source learns this, and takes the slot back.
    assertThat(store.slots().incoming().takeOwnership(List.of(arrival), 1)).isEmpty();
  }

  @Test
  void noSlotComesAfterThatForEver() throws IOException {
    dissolve();
    close();
    open();
    dissolve();
    refuses(() -> store.slots().assign(SLOT, 9));
    refuses(() -> store.slots().incoming().beginImport(new SlotArrival(SLOT, 9, 7), SOURCE));
    assertThat(store.slots().incoming().importEmpty(List.of(new SlotArrival(SLOT, 9, 7)), SOURCE))
        .isEmpty();
    assertThat(store.slots().all()).allMatch(slot -> slot.role() == SlotRole.NONE);
  }
}
