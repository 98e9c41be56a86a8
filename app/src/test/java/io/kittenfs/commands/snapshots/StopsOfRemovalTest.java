package io.kittenfs.commands.snapshots;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.kittenfs.commands.restic.Lock;
import io.kittenfs.commands.restic.MemoryTarget.Network;
import io.kittenfs.commands.snapshots.BackupSnapshot.Kind;
import io.kittenfs.commands.snapshots.BackupWorld.Order;
import io.kittenfs.commands.snapshots.SnapshotHistory.Observations;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When removal stops, what ends a stop, and which good snapshots outlast the bad ones. */
class StopsOfRemovalTest {
  private static final String STORE = BackupWorld.STORE;
  private static final Retention RETENTION = new Retention(2, 0);

  private BackupWorld world;
  private BackupRepository repository;
  private BackupSnapshot good;

  @BeforeEach
  void makeGoodSnapshots(@TempDir Path directory) throws IOException {
    world = new BackupWorld(directory, 1, 1 << 20);
    repository = world.server(Network.PERFECT);
    nextDay(objects(20));
    good = nextDay(objects(20));
  }

  private static Order objects(int count) {
    return Order.of(
        IntStream.range(0, count).boxed().collect(Collectors.toMap(i -> "k" + i, _ -> "value")));
  }

  @CanIgnoreReturnValue
  private BackupSnapshot nextDay(Order order) throws IOException {
    world.passDays(1);
    return world.backUp(repository, order);
  }

  private Order confirmed(Order order) throws IOException {
    return order.withSeen(
        new Observations(
            world.history().predecessorFor(order.store()).map(BackupSnapshot::id), false));
  }

  private int remove(String store) throws IOException {
    return repository.removeDue(store, RETENTION).snapshots();
  }

  /** Records a whole restore, as the command does. */
  private void restore(BackupSnapshot snapshot, String store) throws IOException {
    try (Lock lock = repository.lock(false)) {
      var _ =
          repository.add(
              snapshot.facts().withStore(store).withKind(Kind.RESTORED),
              world.now(),
              snapshot.tree(),
              Observations.NONE,
              lock);
    }
  }

  private void requireStopForDays(Stop stop, Order order) throws IOException {
    for (int day = 0; day < 3; day++) {
      nextDay(order);
      assertThat(world.history().stopFor(order.store())).contains(stop);
      assertThat(remove(order.store())).isZero();
    }
  }

  private void requireStopUntilConfirmed(Stop stop, Order order) throws IOException {
    requireStopForDays(stop, order);
    nextDay(confirmed(order));
    assertThat(remove(order.store())).isPositive();
    assertThat(nextDay(order).stop()).isEmpty();
  }

  @Test
  void anotherStore() throws IOException {
    requireStopUntilConfirmed(Stop.OTHER_STORE, objects(20).withStore("new"));
    assertThat(world.history().stopFor(STORE)).contains(Stop.OTHER_STORE);
  }

  @Test
  void mostObjectsAreLost() throws IOException {
    assertThat(nextDay(objects(10)).stop()).isEmpty();
    requireStopUntilConfirmed(Stop.DATA_LOST, objects(9));
  }

  @Test
  void mostBytesAreLost() throws IOException {
    Map<String, String> emptied = new HashMap<>(objects(20).objects());
    emptied.replaceAll((_, _) -> "");
    requireStopUntilConfirmed(Stop.DATA_LOST, Order.of(emptied));
  }

  @Test
  void objectsAreLostInStepsBetweenFrequentBackups() throws IOException {
    for (int run = 0; run < 35; run++) {
      world.scheduler.pass(Duration.ofMinutes(10));
      assertThat(world.backUp(repository, objects(13)).stop()).isEmpty();
    }
    requireStopUntilConfirmed(Stop.DATA_LOST, objects(8));
  }

  @Test
  void objectsAreLostInStepsThatOutlastTheDailySnapshots() throws IOException {
    for (int count = 19; count >= 10; count--) {
      assertThat(nextDay(objects(count)).stop()).isEmpty();
      var _ = repository.removeDue(STORE, new Retention(30, 12));
    }
    requireStopUntilConfirmed(Stop.DATA_LOST, objects(9));
  }

  @ParameterizedTest
  @ValueSource(ints = {-2, 32, 3_650})
  void theClockJumps(int days) throws IOException {
    world.moveClock(Duration.ofDays(days));
    requireStopUntilConfirmed(Stop.CLOCK_JUMPED, objects(20));
  }

  @Test
  void aSnapshotIsIncomplete() throws IOException {
    nextDay(objects(20).withIsComplete(false));
    assertThat(world.history().toRestore(STORE, Instant.MAX)).contains(good);
    requireStopUntilConfirmed(Stop.INCOMPLETE, objects(20));
  }

  @Test
  void aStopForTheClockHidesNoLoss() throws IOException {
    world.moveClock(Duration.ofDays(40));
    requireStopForDays(Stop.CLOCK_JUMPED, objects(20));
    requireStopForDays(Stop.DATA_LOST, objects(1));
  }

  @Test
  void aConfirmationCoversNoLaterLoss() throws IOException {
    nextDay(objects(9));
    assertThat(nextDay(confirmed(objects(4))).stop()).contains(Stop.DATA_LOST);
  }

  @Test
  void aBackupThatAnotherOvertakesIsNoJumpOfTheClock() throws IOException {
    Instant start = world.now();
    world.scheduler.pass(Duration.ofHours(3));
    world.backUp(repository, objects(20).withKind(Kind.MANUAL));
    try (Lock lock = repository.lock(false)) {
      assertThat(repository.add(good.facts(), start, good.tree(), Observations.NONE, lock).stop())
          .isEmpty();
    }
  }

  @Test
  void snapshotsOfAnEmptiedStoreDoNotDisplaceTheGoodOnes() throws IOException {
    requireStopForDays(Stop.DATA_LOST, objects(0));
    nextDay(confirmed(objects(20)));

    assertThat(remove(STORE)).isPositive();
    assertThat(world.history().all()).contains(good);
  }

  @Test
  void aWholeRestoreMakesTheNewStoreTheOwner() throws IOException {
    requireStopForDays(Stop.OTHER_STORE, objects(1).withStore("new"));
    restore(good, "new");
    assertThat(world.history().toRestore("", Instant.MAX)).contains(good);

    assertThat(nextDay(objects(20).withStore("new")).stop()).isEmpty();
    assertThat(remove("new")).isPositive();
  }

  @Test
  void aTrialRestoreDoesNotDisturbTheOwner() throws IOException {
    restore(good, "trial");
    assertThat(nextDay(objects(20)).stop()).isEmpty();
    assertThat(remove(STORE)).isOne();
  }

  @Test
  void aRestoreOfABadSnapshotEndsNoStop() throws IOException {
    restore(nextDay(objects(1)), "new");
    requireStopUntilConfirmed(Stop.DATA_LOST, objects(1).withStore("new"));
  }

  @Test
  void aRestoreOfTheSnapshotBeforeALossNeedsNoConfirmation() throws IOException {
    nextDay(objects(1));
    restore(good, "new");
    assertThat(nextDay(objects(20).withStore("new")).stop()).isEmpty();
  }

  @Test
  void aRestoreOfAnOldAndSmallSnapshotIsALoss() throws IOException {
    nextDay(objects(50));
    restore(good, "new");
    requireStopUntilConfirmed(Stop.DATA_LOST, objects(20).withStore("new"));
  }
}
