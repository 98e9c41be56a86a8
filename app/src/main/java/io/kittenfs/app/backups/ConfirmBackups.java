package io.kittenfs.app.backups;

import io.kittenfs.app.disks.WorkerFiles;
import io.kittenfs.commands.NodeDirectories;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * The command that lets a server remove old snapshots again. It writes a file in the server's
 * directory, because no HTTP request may do that.
 */
@Command(
    name = "confirm-backups",
    description = {
      "Confirms that the store has all that it should, after kittenfs status has reported that old backups are no longer removed. The server then makes a backup, and removes all that are due.",
      "Run it on the server's machine, as a user who may write its data directory."
    },
    mixinStandardHelpOptions = true)
public final class ConfirmBackups implements Callable<Integer> {
  @Parameters(
      arity = "0..1",
      paramLabel = "DIR",
      defaultValue = NodeDirectories.DEFAULT,
      description = "The data directory that kittenfs status names; kittenfs-data by default.")
  private Path directory;

  @Spec private CommandSpec command;

  @Override
  public Integer call() throws IOException {
    Optional<BackupNotes> notes = BackupNotes.readIn(directory);
    if (notes.isEmpty()) {
      throw new ParameterException(
          command.commandLine(),
          directory
              + " is not the directory of a server that makes backups, or this user may not read it.");
    }
    if (notes.get().stop() == null) {
      command
          .commandLine()
          .getErr()
          .println("This server has not stopped removing old backups. Nothing was changed.");
      return ExitCode.SOFTWARE;
    }
    WorkerFiles.write(
        directory.resolve(BackupNotes.CONFIRMATION_FILE), notes.get().stoppedAt() + "\n");
    command
        .commandLine()
        .getOut()
        .printf(
            "Removal had stopped because %s. The server now makes a backup, and removes old ones again.%n",
            notes.get().stop().reason());
    return ExitCode.OK;
  }
}
