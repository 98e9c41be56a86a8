package io.kittenfs.app.backups;

import com.google.common.hash.HashCode;
import io.kittenfs.commands.snapshots.BackupSnapshot;
import io.kittenfs.commands.snapshots.Stop;
import io.kittenfs.master.health.BackupReports;
import io.kittenfs.model.cluster.FoundProblem;
import io.kittenfs.model.cluster.ProblemType;
import io.kittenfs.wire.backup.BackupStatus;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The reports of a server whose backups are in the state that causes one problem. */
public record TroubledBackups(ProblemType type, Instant now) implements BackupReports {
  private static final Duration PERIOD = Duration.ofDays(1);

  private BackupState state() {
    BackupNotes notes = BackupNotes.first("/mnt/backup", now);
    BackupState calm =
        new BackupState(notes, false, Optional.empty(), Optional.empty(), Instant.EPOCH);
    return switch (type) {
      case BACKUP_FAILED -> calm.withFailure(Optional.of("The target does not answer."));
      case BACKUP_LATE -> calm.withNotes(notes.withSince(now.minus(PERIOD.multipliedBy(2))));
      case BACKUP_INCOMPLETE -> calm.withIncomplete(Optional.of(incompleteSnapshot()));
      case BACKUP_DAMAGED ->
          calm.withNotes(notes.withDamage("A file of the repository is damaged."));
      case BACKUP_REMOVAL_STOPPED -> calm.withNotes(notes.withStop(Stop.DATA_LOST));
      default -> throw new IllegalArgumentException(type + " is not about backups");
    };
  }

  private BackupSnapshot incompleteSnapshot() {
    HashCode id = HashCode.fromBytes(new byte[32]);
    BackupSnapshot.Facts facts =
        new BackupSnapshot.Facts("store", BackupSnapshot.Kind.SCHEDULED, false, 1, 1, 1, List.of());
    return new BackupSnapshot(id, now, id, facts, 1, 1, Optional.of(Stop.INCOMPLETE));
  }

  @Override
  public BackupStatus status() {
    return state().status();
  }

  @Override
  public List<FoundProblem> problems() {
    return state().problems(PERIOD, now, "the server's machine", Path.of("/data"));
  }
}
