package io.kittenfs.commands.backup;

import com.google.common.base.Strings;
import io.kittenfs.commands.ClientCommand;
import io.kittenfs.commands.Display;
import io.kittenfs.commands.FailureLog;
import io.kittenfs.commands.Progress;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.commands.restic.Lock;
import io.kittenfs.commands.snapshots.BackupRepository;
import io.kittenfs.commands.snapshots.BackupSnapshot;
import io.kittenfs.commands.snapshots.CommandTarget;
import io.kittenfs.commands.snapshots.SnapshotHistory;
import io.kittenfs.commands.snapshots.Stop;
import io.kittenfs.commands.snapshots.TargetConnection;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;
import me.tongfei.progressbar.ProgressBar;

/** The command {@code backup --to}. */
record SnapshotBackup(ClientCommand command, RemoteKeys keys, String targetText) {
  /** Returns the exit code. */
  int run() throws IOException {
    FailureLog failures = new FailureLog(command.messages());
    Optional<String> secret;
    SnapshotRun.Result result;
    try (ProgressBar progress = Progress.ofBytes("backup", Progress.UNKNOWN);
        CommandTarget target = new CommandTarget(command, targetText, "backup", progress::stepBy)) {
      StoreSecret.requireAdmin(keys);
      secret = StoreSecret.inVariablesOf(command);
      result = save(target.connection(), secret, failures);
    }
    report(result, secret.isPresent());
    return failures.exitCode();
  }

  private SnapshotRun.Result save(
      TargetConnection target, Optional<String> secret, FailureLog failures) throws IOException {
    BackupSource source = BackupSource.open(keys, "", failures);
    Optional<BackupRepository> existing = target.open();
    SnapshotHistory history =
        existing.isPresent() ? existing.get().history() : new SnapshotHistory(List.of());
    source.requireObjects(id -> history.last(it -> it.isOf(id)).isPresent());
    String store = Strings.nullToEmpty(keys.nodeInfo().cluster());
    BackupRepository repository = target.openOrCreate(command.messages()::println);
    target.requireOutside(source.keys());
    try (Lock lock = repository.lock(false)) {
      return new SnapshotRun(
              repository, source, failures, BackupSnapshot.Kind.MANUAL, secret, _ -> false)
          .run(store, lock, () -> SnapshotHistory.Observations.NONE);
    }
  }

  private void report(SnapshotRun.Result result, boolean hasSecret) throws IOException {
    BackupSnapshot snapshot = result.snapshot();
    PrintWriter messages = command.messages();
    messages.println(result.summary());
    messages.printf(
        "Snapshot %s is %s, and added %s to the repository.%n",
        snapshot.name(),
        snapshot.facts().isComplete() ? "complete" : "incomplete",
        Display.size(snapshot.facts().addedBytes()));
    if (hasSecret) {
      messages.println("It has the store's secret.");
    } else if (!StoreSecret.isUnneeded(keys)) {
      messages.println(
          "It lacks the store's secret, which opens the saved users and tokens. Keep a copy of the"
              + " secret, or give it to this command as KITTEN_TOKEN.");
    }
    if (snapshot.stop().equals(Optional.of(Stop.OTHER_STORE))) {
      messages.printf(
          "The repository belongs to another store. To restore this snapshot, add --snapshot %s.%n",
          snapshot.name());
    }
    messages.println(ClientCommand.printable(result.omissions()));
  }
}
