package io.kittenfs.app.backups;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.commands.restic.Inspection;
import io.kittenfs.commands.restic.MemoryTarget.Fate;
import io.kittenfs.commands.restic.MemoryTarget.Network;
import io.kittenfs.commands.snapshots.BackupSnapshot;
import io.kittenfs.commands.snapshots.BackupWorld;
import io.kittenfs.commands.snapshots.Ledger;
import io.kittenfs.commands.snapshots.Ledger.Expected;
import io.kittenfs.commands.snapshots.Ledger.Maker;
import io.kittenfs.commands.snapshots.Retention;
import io.kittenfs.commands.targets.Target;
import io.kittenfs.fixture.Choices;
import io.kittenfs.fixture.Effort;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Sixty days of a real store and its schedule, which is killed and loses requests. */
class ScheduleUnderFaultsIT {
  @TempDir Path directory;

  static LongStream seeds() {
    return LongStream.iterate(Effort.seed(), seed -> seed + 1).limit(Math.max(5, Effort.share(50)));
  }

  @ParameterizedTest(name = "-Dkittenfs.seed={0}")
  @MethodSource("seeds")
  void sixtyDays(long seed) throws IOException {
    Choices choices = new Choices(seed);
    Retention retention = seed % 5 == 1 ? new Retention(30, 12) : new Retention(3, 2);
    try (ScheduledServer server =
        new ScheduledServer(directory, retention, choices.of(300, 2_000, 1 << 20))) {
      Ledger ledger = new Ledger(server.world, retention.daily(), retention.monthly());
      ledger.expect(_ -> new Expected(Map.copyOf(server.objects), Maker.SERVER, true, false));
      for (int i = 0; i < 8; i++) {
        server.put("folder" + i % 3 + "/" + i, choices.ascii(60, 60));
      }
      for (int day = 0; day < 60; day++) {
        int changed = choices.nextInt(10);
        server.put("folder" + changed % 3 + "/" + changed, choices.ascii(60, 60));
        runDay(server, ledger, choices);
      }
      server.nextDay();
      ledger.check();
      assertThat(ledger.removedCount()).isGreaterThan(20);
      requireRestoreByCommand(server);
    }
  }

  private static void runDay(ScheduledServer server, Ledger ledger, Choices choices)
      throws IOException {
    server.world.passDays(1);
    Instant morning = server.world.now();
    while (choices.nextBoolean()) {
      server.network =
          Network.failingAt(
              choices.nextInt(choices.of(40, 100, 250)),
              choices.of(Fate.KILLED, Fate.KILLED, Fate.LOST, Fate.ANSWER_LOST));
      server.stepAfter(Duration.ofMinutes(10));
      ledger.check();
    }
    server.network = Network.PERFECT;
    server.stepAfter(Duration.ofHours(1));
    ledger.check();

    assertThat(server.problems()).isEmpty();
    assertThat(server.schedule.status().last().time())
        .isAfter(morning)
        .isEqualTo(ledger.last().orElseThrow().snapshot().time());
    assertThat(server.world.target.pathsIn("locks")).isEmpty();
  }

  /** Restores the oldest and the newest snapshot with the command, into the emptied store. */
  private void requireRestoreByCommand(ScheduledServer server) throws IOException {
    Path copy = directory.resolve("copy");
    server.world.target.copyTo(copy);
    for (BackupSnapshot snapshot :
        List.of(server.snapshots().getFirst(), server.snapshots().getLast())) {
      server.machine.clear();
      int exitCode =
          server.machine.run(
              Map.of(Target.PASSWORD_VARIABLE, BackupWorld.PASSWORD),
              "restore",
              "--from",
              copy.toString(),
              "--snapshot",
              snapshot.name());
      assertThat(exitCode).as(server.machine.messages()).isZero();
      try (Inspection inspection = new Inspection(server.world.direct(), true)) {
        BackupWorld.objectsIn(inspection, snapshot.tree())
            .forEach((key, value) -> assertThat(server.machine.get(key)).isEqualTo(value));
      }
    }
  }
}
