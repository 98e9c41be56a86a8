package io.kittenfs.master.health;

import com.google.common.collect.ImmutableSet;
import io.kittenfs.model.cluster.FoundProblem;
import io.kittenfs.model.cluster.ProblemType;
import io.kittenfs.wire.backup.BackupStatus;
import java.util.List;

/**
 * What a master learns of the backups that its server makes. Methods are called on any thread, and
 * do not wait.
 */
public interface BackupReports {
  /** The reports of a server that makes no backups. */
  BackupReports NONE = new BackupReports() {};

  /** The types of all {@link #problems}. */
  ImmutableSet<ProblemType> PROBLEM_TYPES =
      ImmutableSet.of(
          ProblemType.BACKUP_FAILED,
          ProblemType.BACKUP_LATE,
          ProblemType.BACKUP_INCOMPLETE,
          ProblemType.BACKUP_DAMAGED,
          ProblemType.BACKUP_REMOVAL_STOPPED);

  default BackupStatus status() {
    return BackupStatus.OFF;
  }

  default List<FoundProblem> problems() {
    return List.of();
  }

  /** The target and the periods, which must be the same on all machines. */
  default String settings() {
    return "none";
  }
}
