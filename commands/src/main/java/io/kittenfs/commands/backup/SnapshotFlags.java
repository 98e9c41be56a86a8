package io.kittenfs.commands.backup;

import com.google.common.base.Ascii;
import io.kittenfs.commands.ClientCommand;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.Display;
import io.kittenfs.commands.TimeOption;
import io.kittenfs.commands.snapshots.BackupSnapshot;
import io.kittenfs.commands.snapshots.SnapshotHistory;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The flags of {@code restore} that choose a snapshot. A picocli mixin. */
final class SnapshotFlags {
  @Option(
      names = "--from",
      paramLabel = "TARGET",
      description =
          "Restore from the repository in this directory, or at s3:https://HOST/BUCKET/FOLDER. It takes the newest complete snapshot. Needs KITTEN_BACKUP_PASSWORD.")
  private String target;

  @Option(
      names = "--at",
      paramLabel = "TIME",
      description = "With --from: take the last snapshot before this time, such as 'last week'.")
  private TimeOption time;

  @Option(
      names = "--snapshot",
      paramLabel = "ID",
      description = "With --from: take this snapshot, even if it is incomplete.")
  private String id;

  @Option(names = "--list", description = "With --from: only list the snapshots. Needs no store.")
  private boolean isList;

  @Option(
      names = "--print-secret",
      description = "With --from: only print the secret of the store that was saved.")
  private boolean printsSecret;

  /** The target; empty for a restore from files. */
  Optional<String> target(ClientCommand command) {
    if (target == null && (time != null || id != null || isList || printsSecret)) {
      throw command.usageError("--at, --snapshot, --list and --print-secret need --from.");
    }
    if ((time != null ? 1 : 0) + (id != null ? 1 : 0) + (isList ? 1 : 0) > 1
        || (isList && printsSecret)) {
      throw command.usageError("Choose one of --at, --snapshot and --list.");
    }
    return Optional.ofNullable(target);
  }

  boolean isList() {
    return isList;
  }

  boolean printsSecret() {
    return printsSecret;
  }

  /**
   * The snapshot that the flags choose.
   *
   * @param store see {@link SnapshotHistory#toRestore}
   */
  BackupSnapshot choose(SnapshotHistory history, String store, InstantSource clock)
      throws CommandFailure {
    if (id != null) {
      List<BackupSnapshot> named =
          history.all().stream()
              .filter(it -> it.id().toString().startsWith(Ascii.toLowerCase(id)))
              .toList();
      if (named.size() != 1 || id.isEmpty()) {
        throw notFound(ClientCommand.printable(id) + " is not the id of one snapshot of KittenFS.");
      }
      return named.getFirst();
    }
    return history
        .toRestore(store, until(clock))
        .orElseThrow(() ->
            notFound(
                "The repository has no complete snapshot of KittenFS"
                    + (time == null
                        ? "."
                        : " from before " + Display.timeInSeconds(until(clock)) + ".")));
  }

  private Instant until(InstantSource clock) {
    return time == null ? Instant.MAX : time.time(clock);
  }

  /** A snapshot that the flags would have chosen if it were complete, and of an owner. */
  Optional<BackupSnapshot> newerThan(
      BackupSnapshot chosen, SnapshotHistory history, InstantSource clock) {
    return history.last(it ->
        id == null
            && it.isBackup()
            && it.number() > chosen.number()
            && !it.time().isAfter(until(clock)));
  }

  private static CommandFailure notFound(String message) {
    return new CommandFailure(message + " --list shows all.", CommandFailure.NOT_FOUND);
  }
}
