package io.kittenfs.app.background;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Stops nodes that run in the background. */
@Command(
    name = "down",
    description = {
      "Stops the nodes started by kittenfs up and kittenfs start, workers first.",
      "Touches no other process."
    },
    mixinStandardHelpOptions = true,
    sortOptions = false)
public final class Down implements Callable<Integer> {
  @Parameters(
      arity = "0..*",
      paramLabel = "PORT",
      description = "Ports of the nodes to stop: all by default.")
  private List<Integer> ports = List.of();

  @Mixin private BackgroundOptions options = new BackgroundOptions();

  private final Map<String, String> environment;

  public Down(Map<String, String> environment) {
    this.environment = environment;
  }

  @Override
  public Integer call() throws IOException {
    Background background = options.background(environment);
    List<BackgroundNode> nodes =
        background.running().stream()
            .filter(node -> ports.isEmpty() || ports.contains(node.port()))
            .toList();
    background.stop(nodes);
    if (nodes.isEmpty()) {
      background
          .out()
          .printf(
              "nothing that was started under %s is running%s%n",
              background.home().directory(), ports.isEmpty() ? "" : " on these ports");
    }
    return ExitCode.OK;
  }
}
