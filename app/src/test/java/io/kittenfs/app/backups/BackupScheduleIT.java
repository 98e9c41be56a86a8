package io.kittenfs.app.backups;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.hash.HashCode;
import io.kittenfs.commands.restic.MemoryTarget;
import io.kittenfs.commands.restic.MemoryTarget.Fate;
import io.kittenfs.commands.restic.MemoryTarget.Network;
import io.kittenfs.commands.restic.MemoryTarget.Verb;
import io.kittenfs.commands.snapshots.BackupWorld.Order;
import io.kittenfs.commands.snapshots.Retention;
import io.kittenfs.commands.snapshots.Stop;
import io.kittenfs.fixture.Choices;
import io.kittenfs.model.cluster.ProblemType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When a server makes backups, what each costs, and which problems it reports. */
class BackupScheduleIT {
  private static final Duration MOMENT = Duration.ofSeconds(2);

  private ScheduledServer server;
  private MemoryTarget target;

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    server = new ScheduledServer(directory, new Retention(2, 0), 5_000);
    target = server.world.target;
    Choices choices = new Choices(1);
    for (int i = 0; i < 10; i++) {
      server.put("k" + i, HashCode.fromBytes(choices.bytes(2_000)).toString());
    }
  }

  @AfterEach
  void stop() {
    server.close();
  }

  private long count(Verb verb, String folder) {
    return target.requests.stream().filter(it -> it.is(verb, folder)).count();
  }

  /** The pack with the first objects, of a repository with one snapshot. */
  private String firstPack() {
    return target.requests.stream()
        .filter(it -> it.is(Verb.WRITE, "data"))
        .findFirst()
        .orElseThrow()
        .path();
  }

  @Test
  void runsOnceADayAndCatchesUpAfterDowntime() throws IOException {
    server.stepAfter(MOMENT);
    server.stepAfter(Duration.ofHours(23));
    server.restart();
    server.stepAfter(MOMENT);
    assertThat(server.snapshots()).hasSize(1);

    server.world.passDays(20);
    assertThat(server.problems()).containsExactly(ProblemType.BACKUP_LATE);
    server.restart();
    assertThat(server.problems()).isEmpty();
    server.stepAfter(MOMENT);
    assertThat(server.schedule.status().last().time()).isEqualTo(server.world.now());
    server.stepAfter(Duration.ofHours(1));
    assertThat(server.snapshots()).hasSize(2);
    assertThat(server.problems()).isEmpty();
  }

  @Test
  void neitherReadsNorSendsAnUnchangedObject() throws IOException {
    server.nextDay();
    server.readKeys.clear();
    server.put("copy", server.objects.get("k1"));
    server.put("k2", "changed");
    // The local notes are only a cache.
    Files.writeString(server.home.resolve(BackupNotes.FILE), "{");
    server.restart();
    server.nextDay();

    assertThat(server.readKeys).containsExactlyInAnyOrder("copy", "k2");
    assertThat(server.objectsOfLastSnapshot()).isEqualTo(server.objects);
    // The trees and the manifest are new, which is less than two of the objects.
    assertThat(server.snapshots().getLast().facts().addedBytes()).isLessThan(4_000);
  }

  @Test
  void continuesAnInterruptedRun() throws IOException {
    server.network = _ -> count(Verb.WRITE, "data") == 3 ? Fate.KILLED : Fate.ANSWERED;
    server.nextDay();
    long sentBytes = target.packBytes();
    assertThat(sentBytes).isGreaterThan(9 * 2_000);
    assertThat(server.snapshots()).isEmpty();

    server.network = Network.PERFECT;
    server.stepAfter(MOMENT);
    assertThat(server.objectsOfLastSnapshot()).isEqualTo(server.objects);
    assertThat(server.snapshots().getLast().facts().addedBytes()).isLessThan(sentBytes / 3);
  }

  @Test
  void finishesARemovalThatWasKilledWithoutWaitingForTheNextBackup() throws IOException {
    server.nextDay();
    server.nextDay();
    server.network = it -> it.is(Verb.DELETE, "snapshots") ? Fate.KILLED : Fate.ANSWERED;
    server.nextDay();
    assertThat(target.pathsIn("locks")).hasSize(1);

    server.network = Network.PERFECT;
    server.stepAfter(MOMENT);
    assertThat(target.pathsIn("locks")).isEmpty();
    assertThat(server.snapshots()).hasSize(2);
  }

  @Test
  void reportsAFailureUntilARetrySucceeds() throws IOException {
    server.network = it -> it.is(Verb.WRITE, "index") ? Fate.LOST : Fate.ANSWERED;
    server.nextDay();
    assertThat(server.problems()).containsExactly(ProblemType.BACKUP_FAILED);
    assertThat(server.schedule.status().last()).isNull();

    server.network = Network.PERFECT;
    server.stepAfter(Duration.ofSeconds(15));
    assertThat(server.problems()).isEmpty();
    assertThat(server.snapshots()).hasSize(1);
  }

  @Test
  void makesNoNewRepositoryInThePlaceOfOneThatIsGone() {
    server.nextDay();
    target.files.clear();
    server.restart();
    server.nextDay();

    assertThat(server.problems()).containsExactly(ProblemType.BACKUP_FAILED);
    assertThat(target.files).isEmpty();
  }

  @Test
  void leavesNoLockWhereDeletionIsForbidden() throws IOException {
    target.forbidsDeletion = true;
    for (int day = 0; day < 4; day++) {
      server.nextDay();
    }
    assertThat(server.snapshots()).hasSize(4);
    assertThat(target.pathsIn("locks")).isEmpty();
    assertThat(server.problems()).isEmpty();
  }

  @Test
  void storesAMissingPackAgainAtOnce() throws IOException {
    server.nextDay();
    target.files.remove(firstPack());
    server.readKeys.clear();
    server.nextDay();

    assertThat(server.readKeys).containsExactlyInAnyOrder("k0", "k1", "k2");
    assertThat(server.objectsOfLastSnapshot()).isEqualTo(server.objects);
    assertThat(server.problems()).isEmpty();
  }

  @Test
  void findsAFlippedBitWithinThirtyDaysAndStoresItsObjectAgain() throws IOException {
    server.nextDay();
    String pack = firstPack();
    target.flipBit(pack, 100);
    server.readKeys.clear();
    for (int day = 0; day < 30 && server.readKeys.isEmpty(); day++) {
      server.nextDay();
    }

    assertThat(server.readKeys).containsExactly("k0");
    assertThat(server.objectsOfLastSnapshot()).isEqualTo(server.objects);
    assertThat(target.files).doesNotContainKey(pack);
    assertThat(server.problems()).isEmpty();
  }

  @Test
  void storesAgainWhatARemovalHasFoundDamaged() throws IOException {
    server.nextDay();
    String pack = firstPack();
    server.put("k1", "changed");
    server.nextDay();
    // The backup has read its share back by the time that it writes its snapshot.
    server.network =
        request -> {
          if (request.is(Verb.WRITE, "snapshots")) {
            target.flipBit(pack, 100);
            server.network = Network.PERFECT;
          }
          return Fate.ANSWERED;
        };
    server.nextDay();
    assertThat(server.problems()).containsExactly(ProblemType.BACKUP_DAMAGED);

    server.nextDay();
    assertThat(server.objectsOfLastSnapshot()).isEqualTo(server.objects);
    assertThat(server.problems()).isEmpty();
  }

  @Test
  void removesNothingAfterALossUntilItIsConfirmed() throws IOException {
    server.nextDay();
    assertThat(server.confirm()).isOne();
    IntStream.range(0, 6).forEach(i -> server.delete("k" + i));
    requireStopUntilConfirmed(Stop.DATA_LOST);
  }

  @ParameterizedTest
  @ValueSource(ints = {-2, 2})
  void removesNothingAfterItHasSeenItsClockJump(int days) throws IOException {
    server.nextDay();
    server.world.moveClock(Duration.ofDays(days));
    requireStopUntilConfirmed(Stop.CLOCK_JUMPED);
  }

  @Test
  void removesNothingOfAnotherStore() throws IOException {
    server.world.backUp(server.world.server(Network.PERFECT), Order.of(Map.of("theirs", "1")));
    requireStopUntilConfirmed(Stop.OTHER_STORE);
  }

  private void requireStopUntilConfirmed(Stop stop) throws IOException {
    for (int day = 0; day < 3; day++) {
      server.nextDay();
      assertThat(server.schedule.problems())
          .singleElement()
          .satisfies(it -> assertThat(it.text()).contains(stop.reason()));
      server.restart();
    }
    assertThat(count(Verb.DELETE, "snapshots")).isZero();

    assertThat(server.confirm()).isZero();
    server.stepAfter(MOMENT);
    assertThat(server.problems()).isEmpty();
    assertThat(count(Verb.DELETE, "snapshots")).isPositive();
    assertThat(server.objectsOfLastSnapshot()).isEqualTo(server.objects);
  }
}
