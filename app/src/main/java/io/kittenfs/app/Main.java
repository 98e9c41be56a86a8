package io.kittenfs.app;

import io.kittenfs.app.background.Demo;
import io.kittenfs.app.background.Down;
import io.kittenfs.app.background.Up;
import io.kittenfs.app.backup.Backup;
import io.kittenfs.app.backup.Restore;
import io.kittenfs.app.client.Cat;
import io.kittenfs.app.client.ClientCommand;
import io.kittenfs.app.client.ClusterCommands;
import io.kittenfs.app.client.CommandContext;
import io.kittenfs.app.client.Du;
import io.kittenfs.app.client.LocalPath;
import io.kittenfs.app.client.Ls;
import io.kittenfs.app.client.Public;
import io.kittenfs.app.client.Rm;
import io.kittenfs.app.client.Share;
import io.kittenfs.app.client.Stat;
import io.kittenfs.app.client.Status;
import io.kittenfs.app.client.TokenCommands;
import io.kittenfs.app.client.Undo;
import io.kittenfs.app.cp.Cp;
import io.kittenfs.app.cp.Mv;
import io.kittenfs.app.home.Certificate;
import io.kittenfs.app.mirror.Mirror;
import io.kittenfs.app.mirror.Watch;
import io.kittenfs.app.serve.Serve;
import io.kittenfs.cli.EnvironmentDefaults;
import io.kittenfs.cli.NodeOptions;
import io.kittenfs.cli.NodeProcess;
import io.kittenfs.cli.NodeVersion;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** Runs the command named by the first argument. */
@Command(
    name = "kittenfs",
    description = "A small store for files and values of any size.",
    footer = {
      "",
      "Single nodes: kittenfs master [FLAG...] and kittenfs worker [FLAG...].",
      "Completion for bash and zsh: source <(kittenfs generate-completion).",
      "Each command has --help."
    },
    mixinStandardHelpOptions = true,
    versionProvider = NodeVersion.class,
    synopsisSubcommandLabel = "COMMAND")
public final class Main {
  private static final String LOG_LEVEL = "org.slf4j.simpleLogger.defaultLogLevel";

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
        boolean isNode = Arrays.asList(arguments).contains(Start.FOREGROUND);
        if (!isNode && System.getProperty(LOG_LEVEL) == null) {
          System.setProperty(LOG_LEVEL, "warn");
        }
        NodeProcess.run(() -> commandLine(System.getenv(), command), arguments);
      }
    }
  }

  /**
   * Clients take names of files, which may begin with {@code @}. For others it names a file of
   * flags.
   */
  private static CommandLine commandLine(Map<String, String> environment, String command) {
    CommandLine all = commandLine(environment);
    CommandLine named = all.getSubcommands().get(command);
    return all.setExpandAtFiles(
        named == null
            || !(named.getCommand() instanceof ClientCommand
                || named.getCommand() instanceof TokenCommands));
  }

  static CommandLine commandLine(Map<String, String> environment) {
    return commandLine(CommandContext.ofProcess(environment));
  }

  /** All commands but those of single nodes. */
  public static CommandLine commandLine(CommandContext context) {
    Map<String, String> environment = context.environment();
    EnvironmentDefaults defaults = new EnvironmentDefaults(environment, Map.of());
    CommandLine all =
        NodeOptions.commandLine(new Main(), defaults)
            .addSubcommand(Serve.commandLine(environment))
            .addSubcommand(NodeOptions.commandLine(new Up(environment), defaults))
            .addSubcommand(NodeOptions.commandLine(new Start(environment), defaults))
            .addSubcommand(NodeOptions.commandLine(new Down(environment), defaults))
            .addSubcommand(new Demo(environment))
            .addSubcommand(new Status(context))
            .addSubcommand(new Cp(context))
            .addSubcommand(new Mv(context))
            .addSubcommand(new Ls(context))
            .addSubcommand(new Du(context))
            .addSubcommand(new Cat(context))
            .addSubcommand(new Stat(context))
            .addSubcommand(new Rm(context))
            .addSubcommand(new Undo(context))
            .addSubcommand(new Share(context))
            .addSubcommand(new Public(context))
            .addSubcommand(new Watch(context))
            .addSubcommand(new Mirror(context))
            .addSubcommand(new Backup(context))
            .addSubcommand(new Restore(context))
            .addSubcommand(TokenCommands.all(context))
            .addSubcommand(ClusterCommands.all(context))
            .addSubcommand(new Certificate(environment))
            .addSubcommand(new AutoComplete.GenerateCompletion());
    all.getSubcommands().values().stream()
        .filter(command -> command.getCommand() instanceof ClientCommand)
        .forEach(command -> command.registerConverter(Path.class, new LocalPath(context.files())));
    // Only subcommands that exist get a handler.
    return all.setParameterExceptionHandler(all.getParameterExceptionHandler());
  }
}
