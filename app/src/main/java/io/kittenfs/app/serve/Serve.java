package io.kittenfs.app.serve;

import com.google.common.net.InetAddresses;
import com.google.common.util.concurrent.Uninterruptibles;
import io.kittenfs.app.home.Home;
import io.kittenfs.app.home.NodeFlags;
import io.kittenfs.app.home.Protection;
import io.kittenfs.app.home.ThisProgram;
import io.kittenfs.cli.EnvironmentDefaults;
import io.kittenfs.cli.NodeProcess;
import io.kittenfs.cluster.LocalWorkers;
import io.kittenfs.error.KittenException;
import io.kittenfs.files.TextFile;
import io.kittenfs.machine.HostAddress;
import io.kittenfs.master.MasterServer;
import io.kittenfs.master.membership.MasterTimes;
import io.kittenfs.model.NodeUrl;
import io.kittenfs.worker.groups.storage.Rehearsal;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Runs a master and workers, or a further worker, in this process. */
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
  private static final int MASTER_PORT = 3000;

  /** The secret of the cluster that this machine founds or joins. */
  private static final String SECRET = "KITTEN_CLUSTER_SECRET";

  /** Variables of a single node, which cannot apply to all nodes of this process. */
  private static final List<String> SINGLE_NODE_VARIABLES =
      List.of(
          "KITTEN_PORT",
          "KITTEN_DATA",
          "KITTEN_MASTER",
          "KITTEN_ADVERTISE",
          "KITTEN_NEW_CLUSTER",
          SECRET);

  /** Variables with which users configure the protection themselves. */
  private static final List<String> PROTECTION_VARIABLES =
      List.of("KITTEN_INSECURE", "KITTEN_CLUSTER_SECRET_FILE", "KITTEN_TLS_CERT");

  private static final Set<String> THIS_MACHINE = Set.of("127.0.0.1", "::1", "localhost");
  private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

  @Parameters(
      arity = "0..1",
      paramLabel = "DIR",
      defaultValue = "kittenfs-data",
      description = "Directory for all data, created if missing; kittenfs-data by default.")
  private Path directory;

  @Option(
      names = "--port",
      paramLabel = "PORT",
      description = "Port to listen on: 3000 by default, 3001 with --join. [KITTEN_PORT]")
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
      paramLabel = "HOST[:PORT]",
      description = "Run another worker for the cluster whose master is at this address.")
  private String join;

  @Spec private CommandSpec command;

  private final Map<String, String> nodes;
  private final Optional<String> secret;

  public Serve(Map<String, String> environment) {
    this.nodes = new HashMap<>(environment);
    this.secret = EnvironmentDefaults.read(environment, SECRET);
    SINGLE_NODE_VARIABLES.forEach(nodes::remove);
  }

  @Override
  public Integer call() throws IOException, GeneralSecurityException {
    Rehearsal.ifRequested();
    Home home = new Home(directory);
    CompletableFuture<Integer> end = new CompletableFuture<>();
    ProcessNodes running = new ProcessNodes(InstantSource.system(), new LocalWorkers<>());
    NodeProcess.closeAtExit(running);
    if (join == null) {
      serve(home, running, end);
    } else {
      join(home, running, end);
    }
    out().println("Ctrl-C stops it.");
    return end.join();
  }

  private void serve(Home home, ProcessNodes running, CompletableFuture<Integer> end)
      throws IOException, GeneralSecurityException {
    boolean isFirst = !Files.exists(home.secret());
    boolean isNew = home.isNew();
    if (secret.isPresent()) {
      useSecret(home, secret.get());
    }
    // With a given secret, this machine may replace the master of a cluster that still runs.
    boolean isNewCluster = home.isNew();
    NodeFlags flags = flags(home, Optional.empty());
    Home.Node place = master(home);
    MasterServer master =
        running.startMaster(
            io.kittenfs.master.Main.settings(
                    nodes, flags.with(place, "--new-cluster=" + isNewCluster))
                .withTimes(MasterTimes.ONE_MACHINE));
    String url = flags.url(URI.create(master.url()).getPort());
    for (Home.Node worker : home.workers(flags.isOpen() ? place.port() + 1 : 0)) {
      startWorker(worker, flags, url, running, end);
    }
    while (!master.isReady() && !end.isDone()) {
      Uninterruptibles.sleepUninterruptibly(POLL_INTERVAL);
    }
    out().printf("KittenFS is ready: %s/%n", url);
    out()
        .printf(
            "Data is in %s%s%n%n",
            home.directory().toAbsolutePath().normalize(), isNew ? " (new)" : "");
    if (flags.isOpen()) {
      FirstSteps.print(out(), flags, url, isFirst, isFirst && secret.isEmpty());
    } else {
      out().printf("  %s -T FILE %s/kv/   stores a file%n%n", ThisProgram.curl(), url);
    }
  }

  /** Stores a given secret where one would be generated. Otherwise warns, unless it is in use. */
  private void useSecret(Home home, String given) throws IOException {
    if (Files.exists(home.secret())) {
      if (!TextFile.read(home.secret()).strip().equals(given)) {
        warnIgnored("it differs from " + home.secret() + ", which stays in use.");
      }
    } else if (protectionVariable().isPresent()) {
      warnIgnored(
          protectionVariable().get()
              + " is set. Name a secret with KITTEN_CLUSTER_SECRET_FILE then.");
    } else if (host == null || THIS_MACHINE.contains(host)) {
      warnIgnored(
          "only this machine reaches the store, and it needs no token. --host changes that.");
    } else {
      Protection.keepSecret(home, given);
    }
  }

  private void warnIgnored(String reason) {
    command.commandLine().getErr().println("Warning: " + SECRET + " is ignored: " + reason);
  }

  private Optional<String> protectionVariable() {
    return PROTECTION_VARIABLES.stream()
        .filter(name -> EnvironmentDefaults.read(nodes, name).isPresent())
        .findFirst();
  }

  private void join(Home home, ProcessNodes running, CompletableFuture<Integer> end)
      throws IOException, GeneralSecurityException {
    if (secret.isPresent()) {
      Protection.keepSecret(home, secret.get());
    }
    NodeUrl master = other(Files.exists(home.secret()) ? "https://" : "http://");
    NodeFlags flags = flags(home, Optional.of(master));
    for (Home.Node worker : home.workers(port == null ? MASTER_PORT + 1 : port)) {
      startWorker(worker, flags, master.toString(), running, end);
      out().printf("A worker at %s joins %s.%n%n", flags.url(worker.port()), master);
      out().println("It takes a share of the keys. With one copy of each value, they are");
      out().println("unavailable while it is stopped. To remove it for good, first drain it at");
      out().println(master + "/ui#/workers");
    }
  }

  private NodeUrl other(String scheme) {
    String url = join.contains("://") ? join : scheme + join;
    try {
      return NodeUrl.parse(url.matches(".*:[0-9]+/?") ? url : url + ":" + MASTER_PORT);
    } catch (KittenException e) {
      throw wrong("--join needs a host, such as --join storage-1 or --join 10.0.0.5:3000.");
    }
  }

  /**
   * The flags that all nodes of this process share.
   *
   * @param other the master of the cluster that this machine joins
   */
  private NodeFlags flags(Home home, Optional<NodeUrl> other)
      throws IOException, GeneralSecurityException {
    boolean joinsOpen = other.isPresent() && Files.exists(home.secret());
    boolean isOpen = host == null ? joinsOpen : !THIS_MACHINE.contains(host);
    if (!isOpen || protectionVariable().isPresent()) {
      return NodeFlags.plain(home, host == null ? "127.0.0.1" : host);
    }
    boolean isNamed = host != null && !InetAddress.getByName(host).isAnyLocalAddress();
    String address = isNamed ? host : InetAddresses.toAddrString(HostAddress.find(other));
    return NodeFlags.open(home, host == null ? address : host, address);
  }

  private Home.Node master(Home home) throws IOException {
    List<Home.Node> known = home.masters(port == null ? MASTER_PORT : port);
    List<Home.Node> wanted =
        known.stream().filter(node -> port == null || node.port() == port).toList();
    if (wanted.size() != 1) {
      throw wrong(
          directory
              + " has masters for the ports "
              + known.stream().map(Home.Node::port).toList()
              + ". Choose one with --port.");
    }
    return wanted.get(0);
  }

  private void startWorker(
      Home.Node worker,
      NodeFlags flags,
      String master,
      ProcessNodes running,
      CompletableFuture<Integer> end)
      throws IOException {
    running.startWorker(
        io.kittenfs.worker.Main.settings(nodes, flags.with(worker, "--master=" + master)),
        reason -> {
          command.commandLine().getErr().println("This worker must stop: " + reason);
          end.complete(ExitCode.USAGE);
        });
  }

  private PrintWriter out() {
    return command.commandLine().getOut();
  }

  private ParameterException wrong(String message) {
    return new ParameterException(command.commandLine(), message);
  }
}
