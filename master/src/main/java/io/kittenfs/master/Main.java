package io.kittenfs.master;

import static io.kittenfs.error.KittenException.invalid;

import io.kittenfs.cli.EnvironmentDefaults;
import io.kittenfs.cli.NodeOptions;
import io.kittenfs.cli.NodeProcess;
import io.kittenfs.cli.NodeVersion;
import io.kittenfs.cli.TimeSpan;
import io.kittenfs.master.health.BackupReports;
import io.kittenfs.master.membership.Liveness;
import io.kittenfs.master.membership.MasterTimes;
import io.kittenfs.master.node.MasterSettings;
import io.kittenfs.master.rebalance.RebalanceRules;
import io.kittenfs.master.routes.RebalanceRoutes;
import io.kittenfs.master.standby.JoinSettings;
import io.kittenfs.model.cluster.NodeUrl;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;

/** Starts a master from the command line. */
@Command(
    name = "kittenfs-master",
    description = "Runs the master of a KittenFS cluster: tracks workers and assigns slots.",
    mixinStandardHelpOptions = true,
    versionProvider = NodeVersion.class,
    showDefaultValues = true)
public final class Main implements Callable<Integer> {
  private static final Map<String, String> DEFAULTS =
      Map.of("--port", "3000", "--data", "master-data");

  @Mixin private NodeOptions options;

  // Picocli would flip a flag that its default already sets; taking a value avoids that.
  @Option(
      names = "--auto-rebalance",
      arity = "0..1",
      defaultValue = "true",
      fallbackValue = "true",
      paramLabel = "true|false",
      description =
          "Move data to new disks automatically. If false, data moves only after POST /rebalance or a drain. [KITTEN_AUTO_REBALANCE]")
  private boolean autoRebalance;

  @Option(
      names = "--new-cluster",
      arity = "0..1",
      defaultValue = "false",
      fallbackValue = "true",
      paramLabel = "true|false",
      description =
          "This cluster never had a worker: register new workers at once, instead of waiting three"
              + " seconds for existing ones to report. Ignored if the master already knows workers."
              + " [KITTEN_NEW_CLUSTER]")
  private boolean newCluster;

  @Option(
      names = "--replicas",
      paramLabel = "N",
      description =
          "Number of copies of each object in a new store, each on another disk: 1 or 3. By default 3 if --join names three or more machines, or if serve gets three or more directories; else 1. Ignored in an existing store. [KITTEN_REPLICAS]")
  private Integer replicas;

  @Option(
      names = "--replace-after",
      paramLabel = "TIME",
      defaultValue = "10min",
      converter = TimeSpan.class,
      description =
          "With three copies, replace the copies of a disk that has not answered for this long; not with --auto-rebalance=false. At least 10s. [KITTEN_REPLACE_AFTER]")
  private Duration replaceAfter;

  @Option(
      names = "--max-groups",
      paramLabel = "N",
      description =
          "With three copies, create at most this many disk sets. By default, three disks form one, and more disks get one each. Existing sets stay. [KITTEN_MAX_GROUPS]")
  private Integer maxGroups;

  @Option(
      names = "--keep-deleted",
      paramLabel = "TIME",
      defaultValue = "24h",
      converter = TimeSpan.class,
      description =
          "Keep the last earlier content of each deleted or replaced object for this long, so that undo can bring it back. A second change replaces it; only a bucket with versions keeps more. 0 keeps nothing. [KITTEN_KEEP_DELETED]")
  private Duration keepDeleted;

  @Option(
      names = "--join",
      paramLabel = "URL",
      split = ",",
      showDefaultValue = CommandLine.Help.Visibility.NEVER,
      description =
          "Be a standby of the cluster that has a master at one of these URLs. If the list includes"
              + " this master, and none of them knows a cluster, they found one. [KITTEN_JOIN]")
  private List<String> join = List.of();

  /**
   * Runs until the process is stopped. The exit code is 2 for wrong flags, 1 when the master cannot
   * start.
   */
  public static void main(String[] arguments) {
    NodeProcess.run(() -> commandLine(new Main(), System.getenv()), arguments);
  }

  /** The command line of a master, with defaults from this environment. */
  static CommandLine commandLine(Main main, Map<String, String> environment) {
    return NodeOptions.commandLine(main, new EnvironmentDefaults(environment, DEFAULTS));
  }

  /**
   * The settings of a master that is started with these flags.
   *
   * @param environment the environment variables
   */
  public static MasterSettings settings(Map<String, String> environment, String... flags) {
    Main main = new Main();
    commandLine(main, environment).parseArgs(flags);
    return main.settings();
  }

  /** The flags of a master. */
  public static List<OptionSpec> options() {
    return commandLine(new Main(), Map.of()).getCommandSpec().options();
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    MasterSettings settings = settings();
    LoggerFactory.getLogger(Main.class).info(options.protection().describe(settings.http().host()));
    MasterServer server = MasterServer.start(settings, InstantSource.system());
    NodeProcess.runUntilExit(server);
    new CountDownLatch(1).await();
    return CommandLine.ExitCode.OK;
  }

  /** The settings that the flags give. */
  MasterSettings settings() {
    options.check();
    return new MasterSettings(
        options.http(options.advertisedUrl().map(NodeUrl::host)),
        options.dataDirectory(),
        options.engine(),
        options.fsync(),
        options.minFreeBytes(),
        MasterTimes.DEFAULT,
        newCluster,
        autoRebalance,
        options.parse(
            "--replace-after", replaceAfter.toSeconds() + "s", text -> checkedReplaceAfter()),
        replicas == null ? OptionalInt.empty() : OptionalInt.of(checkedCopies(replicas)),
        options.parse("--max-groups", String.valueOf(maxGroups), text -> checkedMaxGroups()),
        keepDeleted,
        new JoinSettings(
            options.advertisedUrl(),
            join.stream().map(url -> options.url("--join", url.strip())).toList()),
        BackupReports.NONE);
  }

  private int checkedMaxGroups() {
    if (maxGroups == null) {
      return RebalanceRules.DEFAULT_GROUPS;
    }
    if (maxGroups < 1) {
      throw invalid("A store needs at least one disk set.");
    }
    return maxGroups;
  }

  private int checkedCopies(int requestedCopies) {
    return options.parse(
        "--replicas",
        String.valueOf(requestedCopies),
        text -> RebalanceRoutes.checkedCopies(requestedCopies));
  }

  /**
   * Refuses a {@code --replace-after} that is shorter than the time after which a worker is down.
   */
  private Duration checkedReplaceAfter() {
    if (replaceAfter.compareTo(Liveness.DOWN_AFTER) < 0) {
      throw invalid(
          "A disk is down after "
              + Liveness.DOWN_AFTER.toSeconds()
              + "s without an answer, and cannot be replaced earlier. Use "
              + Liveness.DOWN_AFTER.toSeconds()
              + "s or more.");
    }
    return replaceAfter;
  }
}
