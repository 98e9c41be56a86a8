package io.kittenfs.worker;

import io.kittenfs.cli.EnvironmentDefaults;
import io.kittenfs.cli.NodeOptions;
import io.kittenfs.cli.NodeProcess;
import io.kittenfs.cli.NodeVersion;
import io.kittenfs.cli.UserHome;
import io.kittenfs.worker.groups.storage.ClassArchiveWarmUp;
import io.kittenfs.worker.moves.MoveObserver;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.OptionSpec;

/** Starts a worker from the command line. */
@Command(
    name = "kittenfs-worker",
    description = "Runs a worker of a KittenFS cluster: stores values under keys.",
    footer =
        "Each flag has an environment variable: --max-value is KITTEN_MAX_VALUE. The flag wins.",
    mixinStandardHelpOptions = true,
    versionProvider = NodeVersion.class,
    showDefaultValues = true,
    sortOptions = false)
public final class Main implements Callable<Integer> {
  private static final Map<String, String> DEFAULTS =
      Map.of("--port", "3001", "--data", "worker-data");

  @Mixin private WorkerOptions options = new WorkerOptions();
  private final Path home;
  private final MoveObserver observer;

  private Main(Path home, MoveObserver observer) {
    this.home = home;
    this.observer = observer;
  }

  /** Runs a worker until the process is stopped. */
  public static void main(String[] arguments) {
    NodeProcess.run(() -> commandLine(System.getenv(), MoveObserver.NONE), arguments);
  }

  /**
   * The command line that {@link #main} executes.
   *
   * @param observer receives the steps of moves from this worker
   */
  static CommandLine commandLine(Map<String, String> environment, MoveObserver observer) {
    return NodeOptions.commandLine(
        new Main(UserHome.of(environment), observer),
        new EnvironmentDefaults(environment, DEFAULTS));
  }

  /**
   * The settings of a worker that was started with these flags.
   *
   * @param environment the environment variables
   */
  public static WorkerSettings settings(Map<String, String> environment, String... flags) {
    CommandLine line = commandLine(environment, MoveObserver.NONE);
    line.parseArgs(flags);
    return line.<Main>getCommand().settings();
  }

  /** The flags of a worker. */
  public static List<OptionSpec> options() {
    return commandLine(Map.of(), MoveObserver.NONE).getCommandSpec().options();
  }

  /** The settings from the flags. */
  WorkerSettings settings() {
    return options.settings(home);
  }

  @Override
  public Integer call() throws IOException {
    ClassArchiveWarmUp.runIfRequested();
    Logger logger = LoggerFactory.getLogger(Main.class);
    WorkerSettings settings = settings();
    logger.info(options.protection().describe(settings.http().host()));
    CompletableFuture<Integer> end = new CompletableFuture<>();
    WorkerSupervisor server =
        new WorkerSupervisor(
            settings,
            Optional.empty(),
            InstantSource.system(),
            WorkerMachine.ofSystem(observer),
            reason -> {
              logger.error("This worker must stop: {}", reason);
              // Exits with the same code as for wrong flags, because in both cases a restart would
              // not help.
              end.complete(ExitCode.USAGE);
            });
    server.start(/* checksPeerReleases= */ true);
    NodeProcess.runUntilExit(server);
    return end.join();
  }
}
