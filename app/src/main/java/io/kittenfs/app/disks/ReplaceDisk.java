package io.kittenfs.app.disks;

import io.kittenfs.files.SyncedFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * Marks an empty directory as a new disk. The marker file is on that disk, so a mount that fails
 * later is still noticed.
 */
@Command(
    name = "replace-disk",
    description = {
      "Tells kittenfs serve to use an empty directory in place of a lost disk.",
      "Run it on the machine, after you have mounted the new disk."
    },
    mixinStandardHelpOptions = true)
public final class ReplaceDisk implements Callable<Integer> {
  static final String MARKER = "replaces-disk";

  @Parameters(paramLabel = "DIR", description = "The directory, as serve names it.")
  private Path directory;

  @Spec private CommandSpec command;

  /** Whether this command has declared a directory new. */
  static boolean hasMarked(Path directory) {
    return Files.exists(directory.resolve(MARKER));
  }

  @Override
  public Integer call() throws IOException {
    if (!Files.isDirectory(directory) || !Files.isWritable(directory)) {
      throw new ParameterException(
          command.commandLine(),
          directory + " is no directory that this user may write. Mount the new disk there first.");
    }
    if (!FoundDisk.at(directory.toAbsolutePath()).isEmpty()) {
      throw new ParameterException(
          command.commandLine(),
          directory
              + " has the data of a store, so nothing was changed. kittenfs serve uses them.");
    }
    SyncedFile.write(
        directory.resolve(MARKER), "kittenfs serve may use this directory as a new disk.\n");
    command
        .commandLine()
        .getOut()
        .printf(
            "kittenfs serve now uses %s as a new disk, or at its next start. kittenfs status then shows what is left to do.%n",
            directory);
    return ExitCode.OK;
  }
}
