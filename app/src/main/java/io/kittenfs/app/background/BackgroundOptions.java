package io.kittenfs.app.background;

import io.kittenfs.app.home.Home;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Options of nodes in the background: where they keep files, and a time limit. */
public final class BackgroundOptions {
  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  @Option(
      names = "--home",
      paramLabel = "DIR",
      description =
          "Directory for data, logs and process IDs: ~/.kittenfs by default. [KITTEN_HOME]")
  private Path directory;

  @Option(
      names = "--cluster-secret-file",
      paramLabel = "FILE",
      description =
          "File with the secret of the cluster: by default cluster-secret in the --home directory. [KITTEN_CLUSTER_SECRET_FILE]")
  private Path secretFile;

  @Option(
      names = "--patience",
      paramLabel = "SECONDS",
      defaultValue = "60",
      description =
          "How many seconds a node may take to start or stop: 60 by default. [KITTEN_PATIENCE]")
  private int timeoutSeconds;

  /** Fails unless the number of copies is 1 or 3. Null is accepted, and lets the master choose. */
  public void checkReplicas(Integer replicas) {
    if (replicas != null && replicas != 1 && replicas != 3) {
      throw new ParameterException(
          command.commandLine(),
          "A cluster keeps 1 or 3 copies of each value, not " + replicas + ".");
    }
  }

  /**
   * Returns the object that starts and stops the nodes of the home directory. Creates that
   * directory if it is missing.
   */
  public Background background(Map<String, String> environment) throws IOException {
    // Running nodes are found by this path, so it must always have the same form.
    Path path =
        Files.createDirectories(directory == null ? Home.defaultDirectory(environment) : directory)
            .toRealPath();
    Home home = secretFile == null ? new Home(path) : new Home(path, secretFile.toAbsolutePath());
    return new Background(
        home, Duration.ofSeconds(timeoutSeconds), environment, command.commandLine().getOut());
  }
}
