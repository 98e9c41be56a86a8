package io.kittenfs.app;

import io.kittenfs.app.background.Background;
import io.kittenfs.app.background.BackgroundNode;
import io.kittenfs.app.background.BackgroundOptions;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Starts one node. */
@Command(
    name = "start",
    description = "Starts one node in the background, and waits until it is ready.",
    mixinStandardHelpOptions = true,
    sortOptions = false)
final class Start implements Callable<Integer> {
  static final String FOREGROUND_FLAG = "--foreground";

  private enum Role {
    MASTER,
    WORKER
  }

  @Parameters(index = "0", paramLabel = "master|worker", description = "Role of the node.")
  private Role role;

  @Parameters(index = "1", paramLabel = "PORT", description = "Port to listen on.")
  private int port;

  @Option(
      names = "--master",
      paramLabel = "PORT|URL",
      description =
          "Master that the worker joins: by default the one in --home, if the worker has joined it before. Otherwise the worker is independent. [KITTEN_MASTER]")
  private String masterPortOrUrl;

  @Option(
      names = "--replicas",
      paramLabel = "N",
      description = "Copies of each object in a new cluster: 1 by default, or 3. [KITTEN_REPLICAS]")
  private Integer replicas;

  @Option(names = FOREGROUND_FLAG, description = "Run the node in this process until Ctrl-C.")
  private boolean runsInForeground;

  @Mixin private BackgroundOptions options = new BackgroundOptions();

  @Spec private CommandSpec command;

  private final Map<String, String> environment;

  Start(Map<String, String> environment) {
    this.environment = environment;
  }

  @Override
  public Integer call() throws IOException {
    checkPort(port);
    options.checkReplicas(replicas);
    Background background = options.background(environment);
    background.saveSecretFromEnvironment();
    background.requireProtection();
    BackgroundNode node = background.node(role == Role.MASTER ? "master" : "worker", port);
    if (role == Role.WORKER && masterPortOrUrl == null) {
      masterPortOrUrl = background.earlierMasterUrl(node).orElse(null);
    }
    List<String> flags = new ArrayList<>();
    boolean isAwaited = false;
    if (role == Role.MASTER && replicas != null) {
      flags.add("--replicas=" + replicas);
    } else if (role == Role.WORKER && masterPortOrUrl == null) {
      background.out().println("no master given: the " + node + " is on its own");
    } else if (role == Role.WORKER) {
      String url = url(background);
      flags.add("--master=" + url);
      isAwaited = runsInForeground || background.isReady(url);
      if (!isAwaited) {
        background
            .out()
            .println("no master answers on " + url + " yet: the " + node + " joins it later");
      }
    }
    if (runsInForeground) {
      background.refuseTakenPort(node);
      Main.main(background.arguments(node, flags.toArray(String[]::new)));
    } else {
      background.launch(node, flags.toArray(String[]::new));
      background.awaitReady(node, isAwaited);
    }
    return ExitCode.OK;
  }

  private String url(Background background) {
    if (masterPortOrUrl.matches("https?://.+")) {
      return masterPortOrUrl;
    }
    if (!masterPortOrUrl.matches("[0-9]+")) {
      throw new ParameterException(
          command.commandLine(),
          "The master must be a port or a URL such as http://storage-1:3000, not "
              + masterPortOrUrl
              + ".");
    }
    int other = masterPortOrUrl.length() > 5 ? 0 : Integer.parseInt(masterPortOrUrl);
    checkPort(other);
    return background.url(other);
  }

  private void checkPort(int number) {
    if (number < 1 || number > 65_535) {
      throw new ParameterException(
          command.commandLine(), "A port is a number from 1 to 65535, not " + number + ".");
    }
  }
}
