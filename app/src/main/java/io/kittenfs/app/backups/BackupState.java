package io.kittenfs.app.backups;

import io.kittenfs.commands.Display;
import io.kittenfs.commands.snapshots.BackupSnapshot;
import io.kittenfs.commands.snapshots.Stop;
import io.kittenfs.model.cluster.FoundProblem;
import io.kittenfs.model.cluster.ProblemType;
import io.kittenfs.wire.backup.BackupStatus;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a server knows of its backups at one time, and the problems that follow from it. Immutable.
 *
 * @param failure why the last attempt has failed
 * @param incomplete the store's last backup, if it is incomplete
 * @param patientUntil no backup counts as late before this time, which a server needs to catch up
 */
@RecordBuilder
record BackupState(
    BackupNotes notes,
    boolean isRunning,
    Optional<String> failure,
    Optional<BackupSnapshot> incomplete,
    Instant patientUntil)
    implements BackupStateBuilder.With {

  BackupStatus status() {
    return new BackupStatus(
        isRunning ? BackupStatus.State.RUNNING : BackupStatus.State.IDLE, notes.last());
  }

  /**
   * At most one problem with making backups, and one with removing them.
   *
   * @param machine names the server's machine
   * @param directory of the server
   */
  List<FoundProblem> problems(Duration period, Instant now, String machine, Path directory) {
    String confirm = "run `kittenfs confirm-backups %s` on %s.".formatted(directory, machine);
    return Stream.of(
            failed().or(() -> incompleteBackup(confirm)).or(() -> late(period, now)),
            damaged().or(() -> stopped(confirm)))
        .flatMap(Optional::stream)
        .toList();
  }

  private Optional<FoundProblem> failed() {
    return failure.map(why ->
        problem(
            ProblemType.BACKUP_FAILED,
            why,
            "Remove the cause. The server tries again at least once an hour, and when it starts."));
  }

  private Optional<FoundProblem> incompleteBackup(String confirm) {
    return incomplete.map(snapshot ->
        problem(
            ProblemType.BACKUP_INCOMPLETE,
            "The last backup, %s, lacks objects that could not be read, so no older one is removed. The server's log names them."
                .formatted(snapshot),
            "Solve the store's other problems, or get the objects from an earlier backup. Then "
                + confirm));
  }

  private Optional<FoundProblem> late(Duration period, Instant now) {
    Instant last = notes.last() == null ? notes.since() : notes.last().time();
    Instant deadline = last.plus(period.multipliedBy(3).dividedBy(2));
    return Optional.of(
            problem(
                ProblemType.BACKUP_LATE,
                "No backup has been completed since " + Display.timeInSeconds(last) + ".",
                "Let the server run until one is complete. If each takes too long, raise --backup-rate or --backup-every."))
        .filter(_ -> now.isAfter(deadline) && now.isAfter(patientUntil));
  }

  private Optional<FoundProblem> damaged() {
    return Optional.ofNullable(notes.damage())
        .map(what ->
            problem(
                ProblemType.BACKUP_DAMAGED,
                what + " New backups are whole, but no old one is removed.",
                "Check the target's disk. Then give up what is named here: a snapshot with `restic forget ID`, and a file by deleting it. The next backup checks again, and repairs the index."));
  }

  private Optional<FoundProblem> stopped(String confirm) {
    return Optional.ofNullable(notes.stop())
        .filter(stop -> stop != Stop.INCOMPLETE || incomplete.isEmpty())
        .map(stop ->
            problem(
                ProblemType.BACKUP_REMOVAL_STOPPED,
                "Old backups are no longer removed, because " + stop.reason() + ".",
                switch (stop) {
                  case OTHER_STORE ->
                      "To bring that store back here, run `kittenfs restore --from %s`. Or give this store a target of its own. To let it replace those backups, %s"
                          .formatted(notes.target(), confirm);
                  case DATA_LOST, INCOMPLETE ->
                      "`kittenfs restore --from %s --list` shows what the backups have. When the store has all that it should, %s"
                          .formatted(notes.target(), confirm);
                  case CLOCK_JUMPED -> "When the clock is right, " + confirm;
                }));
  }

  private static FoundProblem problem(ProblemType type, String text, String remedy) {
    return new FoundProblem(type, FoundProblem.NO_SUBJECT, text, remedy);
  }
}
