package io.kittenfs.app.disks;

import io.kittenfs.commands.ClientCommand;
import io.kittenfs.commands.CommandContext;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.Display;
import io.kittenfs.commands.NodeDirectories;
import io.kittenfs.commands.TimeOption;
import io.kittenfs.files.SyncedFile;
import io.kittenfs.wire.WireJson;
import io.kittenfs.worker.PurgeOrders;
import io.kittenfs.worker.TokenPurge;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Orders a worker of this machine to remove what a token has stored; see {@link PurgeOrders}. */
@Command(
    name = "purge-token",
    description = {
      "Destroys what a stolen token has uploaded to any bucket, even locked objects.",
      "Run it on a machine whose server is running, as a user who may write the data directory."
    },
    mixinStandardHelpOptions = true)
public final class PurgeToken implements Callable<Integer> {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
  private static final Duration START_TIMEOUT = Duration.ofSeconds(20);

  @Parameters(
      index = "0",
      paramLabel = "TOKEN",
      description =
          "The token's name or id, as ls --versions shows it. Works for a deleted token, too.")
  private String token;

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "DIR",
      defaultValue = NodeDirectories.DEFAULT,
      description =
          "A data directory of kittenfs serve or of kittenfs worker; kittenfs-data by default.")
  private Path directory;

  @Option(
      names = "--since",
      required = true,
      paramLabel = "TIME",
      description =
          "When the token was stolen, such as 2026-03-01T12:00:00Z or 2d. What the token stored earlier stays.")
  private TimeOption since;

  @Option(names = "--dry-run", description = "Only count what would be destroyed.")
  private boolean isDryRun;

  @Option(
      names = {"-y", "--yes"},
      description = "Do not ask for confirmation.")
  private boolean isSure;

  @Spec private CommandSpec command;

  private final CommandContext context;

  public PurgeToken(CommandContext context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    PrintWriter messages = command.commandLine().getErr();
    try {
      purge(WorkerFiles.find(directory, command.commandLine()).get(0), messages);
      return ExitCode.OK;
    } catch (IOException e) {
      CommandFailure failure = CommandFailure.of(e);
      messages.println(ClientCommand.printable(failure.getMessage()));
      return failure.exitCode();
    }
  }

  private void purge(Path workerDirectory, PrintWriter messages) throws IOException {
    Instant start = since.time(context.clock());
    TokenPurge.Result found =
        sendOrderAndWait(workerDirectory, new TokenPurge.Order(token, start, true));
    if (found.entries() == 0) {
      throw new CommandFailure(
          "The store has nothing that a token " + token + " has stored since " + start + ".",
          CommandFailure.NOT_FOUND);
    }
    if (isDryRun) {
      messages.println("Would destroy " + describe(found) + ".");
      return;
    }
    if (!isSure
        && !ClientCommand.isConfirmed(
            "Destroy " + describe(found) + "? This cannot be undone.",
            messages,
            new BufferedReader(new InputStreamReader(context.in(), Charset.defaultCharset())))) {
      throw new CommandFailure("Nothing was deleted.");
    }
    messages.println(
        "Destroyed "
            + describe(sendOrderAndWait(workerDirectory, new TokenPurge.Order(token, start, false)))
            + ".");
  }

  private static String describe(TokenPurge.Result result) {
    return "%s of %s with %s, among them %s"
        .formatted(
            Display.count(
                result.entries(), "version or delete marker", "versions and delete markers"),
            String.join(" and ", result.tokens()),
            Display.count(result.bytes(), "byte"),
            Display.count(result.present(), "present object"));
  }

  private TokenPurge.Result sendOrderAndWait(Path workerDirectory, TokenPurge.Order order)
      throws IOException {
    Path waiting = workerDirectory.resolve(PurgeOrders.ORDER_FILE);
    Path running = workerDirectory.resolve(PurgeOrders.RUNNING_FILE);
    Path answer = workerDirectory.resolve(PurgeOrders.RESULT_FILE);
    if (Files.exists(running)) {
      throw CommandFailure.unavailable(
          "Another purge is running, or the server has crashed. Wait, or start the server.");
    }
    Files.deleteIfExists(answer);
    WorkerFiles.write(waiting, WireJson.text(order));
    for (long polls = 0; Files.exists(waiting) || Files.exists(running); polls++) {
      if (polls == START_TIMEOUT.dividedBy(POLL_INTERVAL) && Files.deleteIfExists(waiting)) {
        throw CommandFailure.unavailable(
            "No server runs in "
                + workerDirectory
                + ". Start it, and repeat this. Nothing was deleted.");
      }
      context.pause().accept(POLL_INTERVAL);
    }
    Optional<byte[]> json = SyncedFile.read(answer);
    Files.deleteIfExists(answer);
    TokenPurge.Result result =
        WireJson.read(
            json.orElseThrow(() -> purgeFailure("The server has stopped.", order)),
            TokenPurge.Result.class);
    if (result.failure() != null) {
      throw purgeFailure(result.failure(), order);
    }
    return result;
  }

  private static CommandFailure purgeFailure(String why, TokenPurge.Order order) {
    return order.dryRun()
        ? CommandFailure.unavailable(why + " Nothing was deleted.")
        : new CommandFailure(
            why + " A part may be destroyed already; repeat this.", CommandFailure.OUTCOME_UNKNOWN);
  }
}
