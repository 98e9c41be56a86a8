package io.kittenfs.app.serve;

import io.kittenfs.app.home.Home;
import io.kittenfs.app.home.NodeFlags;
import io.kittenfs.cli.EnvironmentDefaults;
import io.kittenfs.cli.NodeProcess;
import io.kittenfs.cli.S3Options;
import io.kittenfs.cluster.LocalWorkers;
import io.kittenfs.error.KittenException;
import io.kittenfs.model.ChosenKeys;
import io.kittenfs.worker.groups.storage.Rehearsal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Runs a master and workers in this process. */
@Command(
    name = "serve",
    description = {
      "Runs KittenFS in this process until Ctrl-C, with all data in one directory.",
      "Also continues a cluster of kittenfs up, once that is stopped: kittenfs serve ~/.kittenfs."
    },
    footer = {
      "",
      "The variables of a master and a worker also work here, such as KITTEN_MAX_VALUE."
    },
    mixinStandardHelpOptions = true)
public final class Serve implements Callable<Integer> {
  /** Variables of a single node, which cannot apply to all nodes of this process. */
  private static final List<String> SINGLE_NODE_VARIABLES =
      List.of(
          "KITTEN_PORT",
          "KITTEN_DATA",
          "KITTEN_MASTER",
          "KITTEN_ADVERTISE",
          "KITTEN_NEW_CLUSTER",
          "KITTEN_JOIN",
          ServeProtection.SECRET);

  @Parameters(
      arity = "0..1",
      paramLabel = "DIR",
      defaultValue = "kittenfs-data",
      description = "Directory for all data, created if missing; kittenfs-data by default.")
  private Path directory;

  @Option(
      names = "--port",
      paramLabel = "PORT",
      description =
          "Port to listen on: 3000 by default, 3001 with --join and one host. [KITTEN_PORT]")
  private Integer port;

  @Option(
      names = "--host",
      paramLabel = "ADDRESS",
      description =
          "Address at which other machines reach this one. Turns on TLS and tokens, and explains"
              + " how to use them. [KITTEN_HOST]")
  private String host;

  @Option(
      names = "--join",
      paramLabel = "HOST[:PORT],...",
      description =
          "Machines of the cluster to join. Give new machines the same list, with themselves in it,"
              + " and the same KITTEN_CLUSTER_SECRET: they found a cluster. [KITTEN_JOIN]")
  private String join;

  @Option(
      names = "--replicas",
      paramLabel = "N",
      description =
          "Copies of each value in a new cluster: 1 or 3. By default 3 if --join names three or more"
              + " machines. [KITTEN_REPLICAS]")
  private String replicas;

  @Option(
      names = "--zone",
      paramLabel = "NAME",
      description =
          "What fails together with this machine, such as its rack. Copies lie in different zones."
              + " [KITTEN_ZONE]")
  private String zone;

  @Option(
      names = "--allowed-host",
      paramLabel = "NAME,...",
      description =
          "Further names by which clients reach this machine, such as one for the whole cluster."
              + " [KITTEN_ALLOWED_HOST]")
  private String allowedHosts;

  @Option(
      names = "--minio",
      arity = "0",
      description =
          "Take the place of MinIO: --host 0.0.0.0 --port 9000 --plain-http --strict-buckets, and the"
              + " root user of MINIO_ROOT_USER and MINIO_ROOT_PASSWORD. [KITTEN_MINIO]")
  private boolean isMinio;

  @Option(
      names = "--plain-http",
      arity = "0",
      description =
          "Create no certificates with --host or --join. Tokens are still required. [KITTEN_PLAIN_HTTP]")
  private boolean isPlain;

  @Mixin private S3Options s3;

  @Spec private CommandSpec command;

  private final Map<String, String> environment;

  public Serve(Map<String, String> environment) {
    this.environment = new HashMap<>(environment);
  }

  @Override
  public Integer call() throws IOException, GeneralSecurityException {
    Rehearsal.ifRequested();
    passOn("KITTEN_REPLICAS", replicas);
    passOn("KITTEN_ZONE", zone);
    passOn("KITTEN_ALLOWED_HOST", allowedHosts);
    environment.putAll(s3.asVariables());
    prepareS3();
    ForeignData.ofMinio(directory)
        .or(() -> ForeignData.ofSingleNode(directory))
        .ifPresent(message -> command.commandLine().getErr().println("Warning: " + message));
    Placement placement = placement();
    ServeProtection protection =
        new ServeProtection(environment, placement, isPlain, command.commandLine().getErr());
    Home home = protection.home(directory);
    boolean hadSecret = Files.exists(home.secret());
    boolean isNew = new Home(directory).isNew();
    protection.useGivenSecret(home);
    Startup.Before before =
        new Startup.Before(
            isNew,
            home.isNew(),
            hadSecret,
            home.hasJoined(),
            !hadSecret && !protection.isSecretGiven());
    ProcessNodes running = new ProcessNodes(InstantSource.system(), new LocalWorkers<>());
    NodeProcess.closeAtExit(running);
    Startup startup =
        new Startup(
            placement,
            flags(protection, home),
            variablesOfNodes(placement, home),
            running,
            command.commandLine());
    if (join == null || placement.hasList()) {
      startup.serve(master(home, placement), before);
    } else {
      startup.join(isPlain);
    }
    return startup.awaitEnd();
  }

  /** Applies --minio, and checks the root user before anything is written. */
  private void prepareS3() {
    // Picocli flips a flag that its variable has set.
    isMinio |= command.commandLine().getParseResult().hasMatchedOption("--minio");
    isPlain |= isMinio || command.commandLine().getParseResult().hasMatchedOption("--plain-http");
    try {
      if (isMinio) {
        replaceMinio();
      }
      Optional<ChosenKeys> unused = S3Options.root(environment);
    } catch (KittenException e) {
      throw wrong(e.getMessage());
    }
  }

  private void replaceMinio() {
    Optional<String> old = ForeignData.ofMinio(directory);
    if (old.isPresent()) {
      throw wrong("Nothing was changed: " + old.get());
    }
    environment.putAll(
        MinioVariables.translate(environment, command.commandLine().getErr()::println));
    host = Objects.requireNonNullElse(host, "0.0.0.0");
  }

  private void passOn(String variable, String value) {
    if (value != null) {
      environment.put(variable, value);
    }
  }

  private Placement placement() throws IOException {
    try {
      return Placement.of(host, port, join, isMinio ? MinioVariables.PORT : Placement.MASTER_PORT);
    } catch (KittenException e) {
      throw wrong(e.getMessage());
    }
  }

  private NodeFlags flags(ServeProtection protection, Home home)
      throws IOException, GeneralSecurityException {
    try {
      return protection.flags(home);
    } catch (KittenException e) {
      throw wrong(e.getMessage());
    }
  }

  private Map<String, String> variablesOfNodes(Placement placement, Home home) throws IOException {
    Map<String, String> nodes = new HashMap<>(environment);
    SINGLE_NODE_VARIABLES.forEach(nodes::remove);
    // A known port, for firewalls.
    if (placement.hasList()
        && home.workers(0).size() == 1
        && EnvironmentDefaults.read(nodes, "KITTEN_RAFT_PORT").isEmpty()) {
      nodes.put("KITTEN_RAFT_PORT", Integer.toString(placement.workerPort() + 1));
    }
    return nodes;
  }

  private Home.Node master(Home home, Placement placement) throws IOException {
    List<Home.Node> known = home.masters(placement.masterPort());
    List<Home.Node> wanted =
        known.stream()
            .filter(node -> (port == null && join == null) || node.port() == placement.masterPort())
            .toList();
    if (wanted.size() != 1) {
      throw wrong(
          directory
              + " has masters for the ports "
              + known.stream().map(Home.Node::port).toList()
              + ". Choose one with --port.");
    }
    return wanted.get(0);
  }

  private ParameterException wrong(String message) {
    return new ParameterException(command.commandLine(), message);
  }
}
