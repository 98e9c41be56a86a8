package io.kittenfs.store;

import static io.kittenfs.store.SlotFixture.DESTINATION;
import static io.kittenfs.store.SlotFixture.SOURCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.leveldb.EngineChoice;
import io.kittenfs.model.cluster.SlotArrival;
import io.kittenfs.model.cluster.SlotDigest;
import io.kittenfs.model.cluster.SlotRange;
import io.kittenfs.store.database.SlotStatus;
import io.kittenfs.store.record.SlotRole;
import io.kittenfs.store.runtime.StoreOptions;
import io.kittenfs.store.transfer.Slots;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each step in the life of a slot: its effect, its refusals, and its repetition. */
class SlotStepsTest {
  private static final int SLOT = 2;

  @TempDir Path directory;
  private Store store;
  private Slots slots;

  @BeforeEach
  void open() {
    store = SlotFixture.open(directory.resolve("store"), EngineChoice.AUTO, InstantSource.system());
    slots = store.slots();
  }

  @AfterEach
  void close() throws IOException {
    store.close();
  }

  private void reopen() throws IOException {
    store.close();
    open();
  }

  private void is(SlotRole role, long epoch) {
    SlotStatus status = slots.status(SLOT);
    assertThat(status.role()).isEqualTo(role);
    assertThat(status.epoch()).isEqualTo(epoch);
  }

  /** A refused step changes nothing. */
  private void refuses(ErrorCode code, ThrowingCallable step) {
    List<SlotStatus> before = slots.all();
    assertThatThrownBy(step)
        .isInstanceOfSatisfying(KittenException.class, e -> assertThat(e.code()).isEqualTo(code));
    assertThat(slots.all()).isEqualTo(before);
  }

  /** A step that does not fit a slot leaves it as it is. */
  private void ignores(ThrowingCallable step) {
    List<SlotStatus> before = slots.all();
    assertThatCode(step).doesNotThrowAnyException();
    assertThat(slots.all()).isEqualTo(before);
  }

  private static SlotArrival arrival(long epoch, long move) {
    return new SlotArrival(SLOT, epoch, move);
  }

  /** Whether the slot is here, or was here in this epoch. */
  private boolean own(long epoch, long move) {
    return !slots.incoming().takeOwnership(List.of(arrival(epoch, move)), 1).isEmpty();
  }

  private SlotArrival moving() {
    slots.assign(SLOT, 5);
    TestStores.put(store, SlotFixture.key(SLOT, 0), "value");
    return slots.outgoing().beginMove(SLOT, DESTINATION);
  }

  private SlotArrival released() {
    SlotArrival move = moving();
    slots.outgoing().freeze(move);
    slots.outgoing().release(List.of(move));
    return move;
  }

  @Test
  void aClusterStoreBeginsWithoutAnySlotAndAnOwnStoreWithItsOne() throws IOException {
    assertThat(slots.all()).isEmpty();
    assertThat(slots.owned()).isEmpty();
    is(SlotRole.NONE, 0);
    reopen();
    assertThat(slots.all()).isEmpty();
    try (Store own = TestStores.open(directory.resolve("own"))) {
      assertThat(own.slots().all())
          .containsExactly(new SlotStatus(0, SlotRole.OWNED, 0, 0, -1, 0, 0, 0));
      assertThat(own.slots().owned()).containsExactly(new SlotRange(0, 0, 0));
    }
    try (Store cluster =
        TestStores.open(
            directory.resolve("cluster"),
            EngineChoice.AUTO,
            StoreOptions.clusterStore(),
            InstantSource.system())) {
      cluster.slots().assign(1023, 1);
      assertThat(cluster.slots().owned()).containsExactly(new SlotRange(1023, 1023, 1));
    }
  }

  @Test
  void anAssignedSlotIsOwnedOnceAndSurvives() throws IOException {
    slots.assign(SLOT, 5);
    TestStores.put(store, SlotFixture.key(SLOT, 0), "value");
    slots.assign(SLOT, 5);
    assertThat(slots.status(SLOT))
        .isEqualTo(new SlotStatus(SLOT, SlotRole.OWNED, 5, 0, -1, 1, 5, 0));
    refuses(ErrorCode.CONFLICT, () -> slots.assign(SLOT, 4));
    reopen();
    assertThat(TestStores.get(store, SlotFixture.key(SLOT, 0))).isPresent();
    is(SlotRole.OWNED, 5);
  }

  @Test
  void aSlotThatIsOwnedKeepsWhatItHasUnderANewEpoch() {
    slots.assign(SLOT, 5);
    TestStores.put(store, SlotFixture.key(SLOT, 0), "value");
    slots.assign(SLOT, 23);
    assertThat(slots.status(SLOT))
        .isEqualTo(new SlotStatus(SLOT, SlotRole.OWNED, 23, 0, -1, 1, 5, 0));
    assertThat(TestStores.get(store, SlotFixture.key(SLOT, 0))).isPresent();
  }

  /** Only copies that are lost can have reported to the source that the import was sealed. */
  @Test
  void anImportThatIsNotSealedIsGivenUpWhenItIsToBeOwned() {
    slots.incoming().beginImport(arrival(6, 100), SOURCE);
    assertThat(own(6, 100)).isFalse();
    is(SlotRole.NONE, 6);
    refuses(ErrorCode.CONFLICT, () -> slots.incoming().beginImport(arrival(6, 100), SOURCE));
    ignores(() -> assertThat(own(6, 100)).isFalse());
  }

  @Test
  void assigningIsRefusedWhileMovingAndFrozen() {
    SlotArrival move = moving();
    refuses(ErrorCode.CONFLICT, () -> slots.assign(SLOT, 50));
    slots.outgoing().freeze(move);
    refuses(ErrorCode.CONFLICT, () -> slots.assign(SLOT, 50));
  }

  @Test
  void whatIsLeftOfASlotGoesWhenItIsAssignedAgain() {
    SlotArrival move = released();
    refuses(ErrorCode.CONFLICT, () -> slots.assign(SLOT, 6));
    slots.assign(SLOT, 7);
    assertThat(slots.status(SLOT))
        .isEqualTo(new SlotStatus(SLOT, SlotRole.OWNED, 7, 0, -1, 0, 0, 0));
    ignores(() -> slots.outgoing().confirm(List.of(move)));
    ignores(() -> slots.outgoing().reclaim(List.of(move)));
    await().until(() -> new StoreCounts(store).generations() == 1);
    assertThat(TestStores.get(store, SlotFixture.key(SLOT, 0))).isEmpty();
  }

  @Test
  void theStepsAtTheSource() {
    SlotArrival move = moving();
    assertThat(slots.status(SLOT))
        .isEqualTo(new SlotStatus(SLOT, SlotRole.MOVING, 5, move.move(), DESTINATION, 1, 5, 0));
    refuses(ErrorCode.CONFLICT, () -> slots.outgoing().beginMove(SLOT, DESTINATION));
    refuses(ErrorCode.CONFLICT, () -> slots.outgoing().release(List.of(move)));
    refuses(ErrorCode.CONFLICT, () -> slots.outgoing().freeze(arrival(6, move.move() - 1)));
    slots.outgoing().freeze(move);
    slots.outgoing().freeze(move);
    is(SlotRole.FROZEN, 5);
    refuses(ErrorCode.CONFLICT, () -> slots.outgoing().beginMove(SLOT, DESTINATION));
    ignores(() -> slots.outgoing().confirm(List.of(move)));
    ignores(() -> slots.outgoing().reclaim(List.of(move)));
    refuses(
        ErrorCode.CONFLICT, () -> slots.outgoing().release(List.of(arrival(6, move.move() + 1))));
    long last = slots.outgoing().release(List.of(move));
    assertThat(last).isGreaterThanOrEqualTo(move.move());
    assertThat(slots.outgoing().release(List.of(move))).isEqualTo(last);
    assertThat(slots.status(SLOT))
        .isEqualTo(new SlotStatus(SLOT, SlotRole.RELEASED, 6, move.move(), DESTINATION, 1, 5, 0));
    ignores(() -> slots.outgoing().abandon(List.of(move)));
    refuses(ErrorCode.CONFLICT, () -> slots.outgoing().freeze(move));
    refuses(ErrorCode.NOT_OWNER, () -> slots.outgoing().beginMove(SLOT, DESTINATION));
    ignores(() -> slots.outgoing().confirm(List.of(arrival(6, move.move() + 1))));
    slots.outgoing().confirm(List.of(move));
    slots.outgoing().confirm(List.of(move));
    assertThat(slots.status(SLOT))
        .isEqualTo(new SlotStatus(SLOT, SlotRole.NONE, 6, 0, DESTINATION, 0, 0, 0));
    ignores(() -> slots.outgoing().reclaim(List.of(move)));
    await().until(() -> new StoreCounts(store).generations() == 0);
  }

  @Test
  void anAbandonedMoveLeavesTheSlotAsItWas() {
    SlotArrival first = moving();
    slots.outgoing().abandon(List.of(first));
    slots.outgoing().abandon(List.of(first));
    is(SlotRole.OWNED, 5);
    SlotArrival second = slots.outgoing().beginMove(SLOT, DESTINATION);
    assertThat(second.move()).isGreaterThan(first.move());
    ignores(() -> slots.outgoing().abandon(List.of(first)));
    refuses(ErrorCode.CONFLICT, () -> slots.outgoing().freeze(first));
    slots.outgoing().freeze(second);
    slots.outgoing().abandon(List.of(second));
    is(SlotRole.OWNED, 5);
    TestStores.put(store, SlotFixture.key(SLOT, 0), "written again");
  }

  @Test
  void aReclaimedSlotIsTwoEpochsOn() {
    SlotArrival move = released();
    ignores(() -> slots.outgoing().reclaim(List.of(arrival(6, move.move() + 1))));
    slots.outgoing().reclaim(List.of(move));
    slots.outgoing().reclaim(List.of(move));
    is(SlotRole.OWNED, 7);
    assertThat(TestStores.get(store, SlotFixture.key(SLOT, 0))).isPresent();
    refuses(ErrorCode.CONFLICT, () -> slots.outgoing().release(List.of(move)));
    ignores(() -> slots.outgoing().confirm(List.of(move)));
  }

  @Test
  void theStepsAtTheDestination() throws IOException {
    slots.incoming().beginImport(arrival(6, 100), SOURCE);
    slots.incoming().beginImport(arrival(6, 100), SOURCE);
    assertThat(slots.status(SLOT))
        .isEqualTo(new SlotStatus(SLOT, SlotRole.IMPORTING, 6, 100, SOURCE, 0, 0, 0));
    refuses(ErrorCode.CONFLICT, () -> slots.incoming().beginImport(arrival(6, 99), SOURCE));
    refuses(ErrorCode.CONFLICT, () -> slots.incoming().beginImport(arrival(5, 101), SOURCE));
    ignores(() -> assertThat(own(6, 99)).isFalse());
    refuses(ErrorCode.UNKNOWN_IMPORT, () -> slots.incoming().sealImport(arrival(6, 99)));
    refuses(ErrorCode.UNKNOWN_IMPORT, () -> slots.incoming().openImport(arrival(7, 100)));
    reopen();
    is(SlotRole.IMPORTING, 6);
    SlotDigest empty = slots.incoming().sealImport(arrival(6, 100));
    assertThat(slots.incoming().sealImport(arrival(6, 100))).isEqualTo(empty);
    reopen();
    assertThat(own(6, 100)).isTrue();
    assertThat(own(6, 100)).isTrue();
    is(SlotRole.OWNED, 6);
    assertThat(own(5, 90)).isTrue();
    ignores(() -> assertThat(own(7, 110)).isFalse());
    refuses(ErrorCode.CONFLICT, () -> slots.incoming().beginImport(arrival(8, 200), SOURCE));
    refuses(ErrorCode.CONFLICT, () -> slots.incoming().abandonImport(arrival(6, 100)));
    SlotArrival move = slots.outgoing().beginMove(SLOT, SOURCE);
    assertThat(own(6, 100)).isTrue();
    slots.outgoing().freeze(move);
    slots.outgoing().release(List.of(move));
    assertThat(own(6, 100)).isTrue();
    is(SlotRole.RELEASED, 7);
    slots.outgoing().confirm(List.of(move));
    assertThat(own(6, 100)).isTrue();
    is(SlotRole.NONE, 7);
  }

  @Test
  void aNewerImportTakesThePlaceOfAnOlderOne() {
    slots.incoming().beginImport(arrival(6, 100), SOURCE);
    slots.incoming().beginImport(arrival(6, 101), SOURCE);
    refuses(ErrorCode.UNKNOWN_IMPORT, () -> slots.incoming().openImport(arrival(6, 100)));
    ignores(() -> assertThat(own(6, 100)).isFalse());
    slots.incoming().beginImport(arrival(8, 5), SOURCE);
    is(SlotRole.IMPORTING, 8);
    await().until(() -> new StoreCounts(store).generations() == 1);
  }

  @Test
  void anImportThatIsUnknownCanNeverBegin() {
    assertThat(own(6, 100)).isFalse();
    refuses(ErrorCode.CONFLICT, () -> slots.incoming().beginImport(arrival(6, 100), SOURCE));
    ignores(() -> assertThat(own(6, 100)).isFalse());
    slots.incoming().beginImport(arrival(8, 50), SOURCE);
    is(SlotRole.IMPORTING, 8);
  }

  @Test
  void anAbandonedImportLeavesNothingAndNeverBeginsAgain() {
    slots.incoming().beginImport(arrival(6, 100), SOURCE);
    slots.incoming().abandonImport(arrival(6, 100));
    slots.incoming().abandonImport(arrival(6, 100));
    is(SlotRole.NONE, 6);
    await().until(() -> new StoreCounts(store).generations() == 0);
    refuses(ErrorCode.CONFLICT, () -> slots.incoming().beginImport(arrival(6, 100), SOURCE));
    ignores(() -> assertThat(own(6, 100)).isFalse());
    slots.incoming().beginImport(arrival(6, 101), SOURCE);
    slots.incoming().abandonImport(arrival(6, 100));
    is(SlotRole.IMPORTING, 6);
  }

  @Test
  void aSlotThatComesBackProvesThatItWasTaken() {
    SlotArrival move = released();
    refuses(
        ErrorCode.CONFLICT,
        () -> slots.incoming().beginImport(arrival(6, move.move() + 1), DESTINATION));
    slots.incoming().beginImport(arrival(7, 1), DESTINATION);
    is(SlotRole.IMPORTING, 7);
    slots.outgoing().confirm(List.of(move));
    is(SlotRole.IMPORTING, 7);
    ignores(() -> slots.outgoing().reclaim(List.of(move)));
    slots.incoming().sealImport(arrival(7, 1));
    assertThat(own(7, 1)).isTrue();
    is(SlotRole.OWNED, 7);
    await().until(() -> new StoreCounts(store).generations() == 1);
    assertThat(TestStores.get(store, SlotFixture.key(SLOT, 0))).isEmpty();
  }

  @Test
  void aRestartEndsMovesOutExceptForReleasedSlots() throws IOException {
    SlotArrival released = released();
    int other = SLOT + 1;
    slots.assign(other, 1);
    SlotArrival moving = slots.outgoing().beginMove(other, DESTINATION);
    int third = SLOT - 1;
    slots.assign(third, 1);
    slots.outgoing().freeze(slots.outgoing().beginMove(third, DESTINATION));
    reopen();
    is(SlotRole.RELEASED, 6);
    assertThat(slots.status(other))
        .isEqualTo(new SlotStatus(other, SlotRole.OWNED, 1, 0, 7, 0, 0, 0));
    assertThat(slots.status(third).role()).isEqualTo(SlotRole.OWNED);
    assertThat(slots.outgoing().beginMove(other, DESTINATION).move()).isGreaterThan(moving.move());
    slots.outgoing().reclaim(List.of(released));
    is(SlotRole.OWNED, 7);
  }

  private void revoke(long epoch) {
    slots.revokeAll(List.of(new SlotRange(SLOT, SLOT, epoch)));
  }

  @Test
  void aSlotThatSomebodyElseOwnsByNowIsGivenUp() {
    SlotArrival move = moving();
    revoke(5);
    is(SlotRole.MOVING, 5);
    revoke(9);
    revoke(9);
    assertThat(slots.status(SLOT))
        .isEqualTo(new SlotStatus(SLOT, SlotRole.NONE, 9, 0, -1, 0, 0, 0));
    refuses(ErrorCode.CONFLICT, () -> slots.outgoing().freeze(move));
    await().until(() -> new StoreCounts(store).generations() == 0);
    slots.incoming().beginImport(arrival(10, 1), SOURCE);
    revoke(11);
    is(SlotRole.IMPORTING, 10);
  }

  @Test
  void neighboursOfOneEpochAreOneRange() {
    slots.assign(0, 1);
    slots.assign(1, 1);
    slots.assign(3, 2);
    SlotArrival move = slots.outgoing().beginMove(1, DESTINATION);
    assertThat(slots.owned()).containsExactly(new SlotRange(0, 1, 1), new SlotRange(3, 3, 2));
    slots.outgoing().freeze(move);
    slots.outgoing().release(List.of(move));
    assertThat(slots.owned()).containsExactly(new SlotRange(0, 0, 1), new SlotRange(3, 3, 2));
  }

  @Test
  void slotsThatHoldNothingTakeEachStepTogether() throws IOException {
    slots.assignAll(List.of(new SlotRange(0, 3, 5)));
    TestStores.put(store, SlotFixture.key(1, 0), "value");
    SlotArrival moving = slots.outgoing().beginMove(3, DESTINATION);

    List<SlotArrival> arrivals = slots.outgoing().freezeEmpty(List.of(0, 1, SLOT, 3), DESTINATION);
    assertThat(arrivals).extracting(SlotArrival::slot).containsExactly(0, SLOT);
    assertThat(arrivals).extracting(SlotArrival::epoch).containsOnly(6L);
    assertThat(slots.all())
        .extracting(SlotStatus::role)
        .containsExactly(SlotRole.FROZEN, SlotRole.OWNED, SlotRole.FROZEN, SlotRole.MOVING);
    assertThat(slots.status(3).move()).isEqualTo(moving.move());

    try (Store other =
        SlotFixture.open(directory.resolve("other"), EngineChoice.AUTO, InstantSource.system())) {
      assertThat(other.slots().incoming().importEmpty(arrivals, SOURCE)).isEqualTo(arrivals);
      assertThat(other.slots().incoming().importEmpty(arrivals, SOURCE)).isEqualTo(arrivals);
      assertThat(other.slots().owned()).isEmpty();
      long last = slots.outgoing().release(arrivals);
      assertThat(slots.outgoing().release(arrivals)).isEqualTo(last);
      assertThat(other.slots().incoming().takeOwnership(arrivals, last)).isEqualTo(arrivals);
      assertThat(other.slots().incoming().takeOwnership(arrivals, last)).isEqualTo(arrivals);
      assertThat(other.slots().owned())
          .containsExactly(new SlotRange(0, 0, 6), new SlotRange(SLOT, SLOT, 6));
      assertThat(TestStores.put(other, SlotFixture.key(SLOT, 0), "v").metadata().version())
          .isGreaterThan(last);
      slots.outgoing().confirm(arrivals);
      assertThat(slots.status(SLOT).role()).isEqualTo(SlotRole.NONE);
    }
  }

  @Test
  void aSlotThatHoldsNothingTakesNoWritesOnceItsMoveBegan() {
    slots.assign(SLOT, 5);
    List<SlotArrival> arrivals = slots.outgoing().freezeEmpty(List.of(SLOT), DESTINATION);
    refuses(ErrorCode.SLOT_FROZEN, () -> TestStores.put(store, SlotFixture.key(SLOT, 0), "v"));
    slots.outgoing().abandon(arrivals);
    is(SlotRole.OWNED, 5);
    TestStores.put(store, SlotFixture.key(SLOT, 0), "v");
    assertThat(slots.outgoing().freezeEmpty(List.of(SLOT), DESTINATION)).isEmpty();
  }

  @Test
  void whatIsNotFrozenIsNotReleasedWithOthers() {
    slots.assignAll(List.of(new SlotRange(0, 1, 5)));
    SlotArrival frozen = slots.outgoing().freezeEmpty(List.of(0), DESTINATION).get(0);
    SlotArrival owned = new SlotArrival(1, 6, frozen.move());
    assertThatThrownBy(() -> slots.outgoing().release(List.of(frozen, owned)))
        .isInstanceOf(KittenException.class);
    assertThat(slots.status(1).role()).isEqualTo(SlotRole.OWNED);
  }

  @Test
  void anUnknownImportIsNotOwnedWithOthers() {
    SlotArrival known = new SlotArrival(0, 6, 9);
    SlotArrival unknown = new SlotArrival(1, 6, 9);
    slots.incoming().importEmpty(List.of(known), SOURCE);
    assertThat(slots.incoming().takeOwnership(List.of(known, unknown), 0)).containsExactly(known);
    assertThat(slots.incoming().importEmpty(List.of(unknown), SOURCE))
        .as("it never can be")
        .isEmpty();
  }
}
