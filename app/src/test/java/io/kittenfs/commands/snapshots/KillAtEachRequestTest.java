package io.kittenfs.commands.snapshots;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kittenfs.commands.restic.MemoryTarget;
import io.kittenfs.commands.restic.MemoryTarget.Fate;
import io.kittenfs.commands.restic.MemoryTarget.Network;
import io.kittenfs.commands.snapshots.BackupWorld.Order;
import io.kittenfs.commands.snapshots.Ledger.Expected;
import io.kittenfs.commands.snapshots.Ledger.Maker;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A backup and its removal may fail at any request, and the next run finishes their work. */
class KillAtEachRequestTest {
  private static final Retention RETENTION = new Retention(1, 0);
  private static final Map<String, String> BEFORE = Map.of("a", "1", "b", "2", "x/c", "3");
  private static final Map<String, String> AFTER = Map.of("a", "1", "b", "4", "x/c", "3");

  @TempDir Path directory;

  @ParameterizedTest
  @EnumSource(names = "ANSWERED", mode = EnumSource.Mode.EXCLUDE)
  void inARunThatCopiesAPack(Fate fate) throws IOException {
    int request = 0;
    while (failsAt(request, fate)) {
      request++;
    }
    assertThat(request).as("the requests of a run").isGreaterThan(40);
  }

  @ParameterizedTest
  @EnumSource(names = "ANSWERED", mode = EnumSource.Mode.EXCLUDE)
  void whileTheRepositoryIsMade(Fate fate) throws IOException {
    for (int request = 0; request < 4; request++) {
      BackupWorld world = new BackupWorld(directory, request, 1 << 20);
      Network network = Network.failingAt(request, fate);
      assertThatThrownBy(() -> world.server(network))
          .isInstanceOf(MemoryTarget.FaultException.class);

      run(world, Network.PERFECT, BEFORE);
      assertThat(world.history().all()).hasSize(1);
      assertThat(world.target.pathsIn("keys")).hasSize(1);
    }
  }

  private boolean failsAt(int request, Fate fate) throws IOException {
    BackupWorld world = new BackupWorld(directory, request, 1 << 20);
    Ledger ledger = new Ledger(world, RETENTION.daily(), RETENTION.monthly());
    ledger.expect(_ -> new Expected(BEFORE, Maker.SERVER, true, false));
    world.backUp(world.server(Network.PERFECT), Order.of(BEFORE));
    ledger.check();
    world.passDays(2);

    ledger.expect(_ -> new Expected(AFTER, Maker.SERVER, true, false));
    try {
      run(world, Network.failingAt(request, fate), AFTER);
      return false;
    } catch (MemoryTarget.FaultException e) {
      ledger.check();
    }
    world.scheduler.pass(Duration.ofMinutes(1));
    run(world, Network.PERFECT, AFTER);
    ledger.checkAfterRemoval();
    assertThat(ledger.removedCount()).isOne();
    assertThat(world.target.pathsIn("locks")).isEmpty();
    return true;
  }

  private static void run(BackupWorld world, Network network, Map<String, String> objects)
      throws IOException {
    BackupRepository repository = world.server(network);
    world.backUp(repository, Order.of(objects));
    var _ = repository.removeDue(BackupWorld.STORE, RETENTION);
  }
}
