package io.kittenfs.app;

import io.kittenfs.app.background.Demo;
import io.kittenfs.app.background.Down;
import io.kittenfs.app.background.Up;
import io.kittenfs.app.backups.ConfirmBackups;
import io.kittenfs.app.disks.ConfirmTime;
import io.kittenfs.app.disks.PurgeToken;
import io.kittenfs.app.disks.ReplaceDisk;
import io.kittenfs.app.home.Certificate;
import io.kittenfs.app.legacy.RepairImport;
import io.kittenfs.app.minio.RestoreFromMinio;
import io.kittenfs.app.s3import.Import;
import io.kittenfs.app.serve.Serve;
import io.kittenfs.cli.EnvironmentDefaults;
import io.kittenfs.cli.NodeOptions;
import io.kittenfs.cli.NodeProcess;
import io.kittenfs.cli.NodeVersion;
import io.kittenfs.commands.ClientCommand;
import io.kittenfs.commands.CommandContext;
import io.kittenfs.commands.LocalPath;
import io.kittenfs.commands.TimeOption;
import io.kittenfs.commands.accounts.TokenCommands;
import io.kittenfs.commands.accounts.UserCommands;
import io.kittenfs.commands.backup.Backup;
import io.kittenfs.commands.backup.Restore;
import io.kittenfs.commands.buckets.BucketCommands;
import io.kittenfs.commands.changes.Rm;
import io.kittenfs.commands.changes.Undo;
import io.kittenfs.commands.cluster.ClusterCommands;
import io.kittenfs.commands.cluster.Status;
import io.kittenfs.commands.cluster.Trace;
import io.kittenfs.commands.cp.Cp;
import io.kittenfs.commands.cp.Mv;
import io.kittenfs.commands.diff.Diff;
import io.kittenfs.commands.mirror.Mirror;
import io.kittenfs.commands.mirror.Watch;
import io.kittenfs.commands.objects.Cat;
import io.kittenfs.commands.objects.Du;
import io.kittenfs.commands.objects.Ls;
import io.kittenfs.commands.objects.Public;
import io.kittenfs.commands.objects.Share;
import io.kittenfs.commands.objects.Stat;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** Runs the command named by the first argument. */
@Command(
    name = "kittenfs",
    description = "A small store for objects of any size.",
    commandListHeading = "",
    footer = {
      "",
      "Separate processes: kittenfs master [FLAG...] and kittenfs worker [FLAG...].",
      "Completion for bash and zsh: source <(kittenfs generate-completion).",
      "Each command has --help."
    },
    mixinStandardHelpOptions = true,
    versionProvider = NodeVersion.class,
    synopsisSubcommandLabel = "COMMAND")
public final class Main {
  private static final String LOG_LEVEL_PROPERTY = "org.slf4j.simpleLogger.defaultLogLevel";
  private static final String COMPLETION_COMMAND = "generate-completion";

  private Main() {}

  /** Runs a command. A node runs until the process is stopped. */
  public static void main(String[] arguments) {
    String command = arguments.length == 0 ? "" : arguments[0];
    String[] rest =
        arguments.length == 0 ? arguments : Arrays.copyOfRange(arguments, 1, arguments.length);
    switch (command) {
      case "master" -> io.kittenfs.master.Main.main(rest);
      case "worker" -> io.kittenfs.worker.Main.main(rest);
      default -> {
        // Commands log only warnings and errors, nodes everything.
        boolean isNode =
            command.equals("serve") || Arrays.asList(arguments).contains(Start.FOREGROUND_FLAG);
        if (!isNode && System.getProperty(LOG_LEVEL_PROPERTY) == null) {
          System.setProperty(LOG_LEVEL_PROPERTY, "warn");
        }
        // The client of other S3 servers would keep only five connections between requests.
        System.getProperties().putIfAbsent("http.maxConnections", "64");
        TrainingRun.runIfRequested();
        NodeProcess.run(
            () -> commandLine(CommandContext.ofProcess(System.getenv()), command), arguments);
      }
    }
  }

  static CommandLine commandLine(Map<String, String> environment) {
    return commandLine(CommandContext.ofProcess(environment));
  }

  /**
   * Builds the command line with all commands except {@code master} and {@code worker}, which have
   * their own main classes.
   */
  public static CommandLine commandLine(CommandContext context) {
    return commandLine(context, commands(context));
  }

  /**
   * The command line for one run. If the named command exists, no other is built, because reading
   * the flags of all commands would delay the start.
   */
  public static CommandLine commandLine(CommandContext context, String command) {
    Map<String, Supplier<Object>> commands = commands(context);
    if (commands.containsKey(command) && !command.equals(COMPLETION_COMMAND)) {
      commands.keySet().retainAll(Set.of(command));
    }
    CommandLine all = commandLine(context, commands);
    CommandLine named = all.getSubcommands().get(command);
    // Client commands take file names, which may begin with @. For the other commands, @FILE names
    // a file of flags.
    return all.setExpandAtFiles(
        named == null
            || !(named.getCommand() instanceof ClientCommand
                || named.getCommand() instanceof BucketCommands
                || named.getCommand() instanceof TokenCommands
                || named.getCommand() instanceof UserCommands));
  }

  private static CommandLine commandLine(
      CommandContext context, Map<String, Supplier<Object>> commands) {
    CommandLine all = nodeCommandLine(new Main(), context.environment());
    commands.forEach((name, command) -> all.addSubcommand(name, command.get()));
    all.getSubcommands().values().stream()
        .filter(command -> command.getCommand() instanceof ClientCommand)
        .forEach(command -> command.registerConverter(Path.class, new LocalPath(context.files())));
    all.registerConverter(TimeOption.class, new TimeOption.Converter(context));
    all.getHelpSectionMap()
        .put(CommandLine.Model.UsageMessageSpec.SECTION_KEY_COMMAND_LIST, new CommandGroups());
    // Picocli passes a handler only to the subcommands that exist when it is set, so set it again.
    return all.setParameterExceptionHandler(all.getParameterExceptionHandler());
  }

  /** The factories of the commands by name, in the order of the help. */
  private static Map<String, Supplier<Object>> commands(CommandContext context) {
    Map<String, String> environment = context.environment();
    Map<String, Supplier<Object>> all = new LinkedHashMap<>();
    all.put("cp", () -> new Cp(context));
    all.put("mv", () -> new Mv(context));
    all.put("ls", () -> new Ls(context));
    all.put("du", () -> new Du(context));
    all.put("diff", () -> new Diff(context));
    all.put("cat", () -> new Cat(context));
    all.put("stat", () -> new Stat(context));
    all.put("rm", () -> new Rm(context));
    all.put("undo", () -> new Undo(context));
    all.put("share", () -> new Share(context));
    all.put("bucket", () -> BucketCommands.all(context));
    all.put("user", () -> UserCommands.all(context));
    all.put("token", () -> TokenCommands.all(context));
    all.put("public", () -> new Public(context));
    all.put("backup", () -> new Backup(context));
    all.put("restore", () -> new Restore(context, new RestoreFromMinio()));
    all.put("import", () -> new Import(context));
    all.put("mirror", () -> new Mirror(context));
    all.put("watch", () -> new Watch(context));
    all.put("serve", () -> Serve.commandLine(environment));
    all.put("status", () -> new Status(context));
    all.put("trace", () -> new Trace(context));
    all.put("certificate", () -> new Certificate(environment));
    all.put("cluster", () -> ClusterCommands.all(context));
    all.put("replace-disk", () -> new ReplaceDisk());
    all.put("confirm-time", () -> new ConfirmTime(context.clock()));
    all.put("confirm-backups", ConfirmBackups::new);
    all.put("purge-token", () -> new PurgeToken(context));
    all.put("repair-import", () -> new RepairImport(context));
    all.put("up", () -> nodeCommandLine(new Up(environment), environment));
    all.put("start", () -> nodeCommandLine(new Start(environment), environment));
    all.put("down", () -> nodeCommandLine(new Down(environment), environment));
    all.put("demo", () -> new Demo(environment));
    all.put(COMPLETION_COMMAND, () -> new Completion(context));
    return all;
  }

  /** The command line of a command whose flags can also be set by environment variables. */
  private static CommandLine nodeCommandLine(Object command, Map<String, String> environment) {
    return NodeOptions.commandLine(command, new EnvironmentDefaults(environment, Map.of()));
  }
}
