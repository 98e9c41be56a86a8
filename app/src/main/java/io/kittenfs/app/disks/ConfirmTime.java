package io.kittenfs.app.disks;

import io.kittenfs.commands.NodeDirectories;
import io.kittenfs.worker.registration.CautiousClock;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * The command that sets the {@link CautiousClock} of the workers in a data directory. It writes a
 * file there, because no HTTP request is allowed to set that clock.
 */
@Command(
    name = "confirm-time",
    description = {
      "Confirms that this machine's clock is right. Use it when kittenfs status reports a problem with the time. Locks that would have ended late then end on their original dates.",
      "Run it on the machine, as a user who may write its data directory."
    },
    mixinStandardHelpOptions = true)
public final class ConfirmTime implements Callable<Integer> {
  @Parameters(
      index = "0",
      paramLabel = "TODAY",
      description = "The date, such as 2027-01-31. Take it from a calendar, not from this machine.")
  private LocalDate today;

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "DIR",
      defaultValue = NodeDirectories.DEFAULT,
      description =
          "A data directory of kittenfs serve or of kittenfs worker; kittenfs-data by default.")
  private Path directory;

  @Spec private CommandSpec command;

  private final InstantSource clock;

  public ConfirmTime(InstantSource clock) {
    this.clock = clock;
  }

  @Override
  public Integer call() throws IOException {
    List<Path> workers = WorkerFiles.find(directory, command.commandLine());
    Instant now = clock.instant();
    // The clock must show the given day in some time zone.
    if (now.isBefore(today.atStartOfDay().toInstant(ZoneOffset.ofHours(14)))
        || now.isAfter(today.plusDays(1).atStartOfDay().toInstant(ZoneOffset.ofHours(-12)))) {
      command
          .commandLine()
          .getErr()
          .printf(
              "The clock of this machine says %s, which is not %s. Set it first; nothing was changed.%n",
              now.truncatedTo(ChronoUnit.SECONDS), today);
      return ExitCode.SOFTWARE;
    }
    for (Path data : workers) {
      WorkerFiles.write(data.resolve(CautiousClock.CONFIRMED_TIME_FILE), now + "\n");
    }
    command
        .commandLine()
        .getOut()
        .printf(
            "Confirmed %s. A running server takes it within seconds, a stopped one at its start.%n",
            now.truncatedTo(ChronoUnit.SECONDS));
    return ExitCode.OK;
  }
}
