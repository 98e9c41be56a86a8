package io.kittenfs.app.background;

import com.google.common.base.Stopwatch;
import com.google.common.util.concurrent.Uninterruptibles;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.kittenfs.app.home.Home;
import io.kittenfs.app.home.NodeFlags;
import io.kittenfs.app.home.Protection;
import io.kittenfs.app.home.ThisProgram;
import io.kittenfs.cli.NodeProtection;
import io.kittenfs.cli.NodeProtection.StartupFact;
import io.kittenfs.client.internal.Call;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.files.TextFile;
import io.kittenfs.worker.registration.WorkerIdentity;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Starts and stops the nodes of one home directory (by default {@code ~/.kittenfs}). Each node is a
 * separate process that outlives this one.
 */
public final class Background {
  static final Duration POLL_INTERVAL = Duration.ofMillis(50);
  static final String HOST = "127.0.0.1";

  private static final Pattern PID_FILE = Pattern.compile("(master|worker)-([0-9]{1,5})\\.pid");
  private static final int LOG_LINES_SHOWN = 20;

  private final Home home;
  private final Duration timeout;
  private final Map<String, String> environment;
  private final PrintWriter out;

  /**
   * Creates the directories of the home that are missing.
   *
   * @param timeout how long a node may take to start or stop
   * @param environment of this process and its nodes
   * @param out reports what happens
   */
  Background(Home home, Duration timeout, Map<String, String> environment, PrintWriter out)
      throws IOException {
    this.home = home;
    this.timeout = timeout;
    this.environment = environment;
    this.out = out;
    for (Path directory :
        List.of(home.pidDirectory(), home.logs(), home.importDirectory(), home.data())) {
      Files.createDirectories(directory);
    }
  }

  Home home() {
    return home;
  }

  Duration timeout() {
    return timeout;
  }

  public PrintWriter out() {
    return out;
  }

  public BackgroundNode node(String role, int port) {
    return new BackgroundNode(home, role, port);
  }

  /** The URL of a node on this machine. */
  public String url(int port) {
    return home.url(HOST, port);
  }

  /** URL of the master in this home, if the worker has joined a cluster before. */
  public Optional<String> earlierMasterUrl(BackgroundNode worker) throws IOException {

    List<Home.Node> masters = home.masters(0);
    boolean hasMaster = masters.size() == 1 && masters.get(0).port() > 0;
    return hasMaster && WorkerIdentity.hasJoined(worker.data())
        ? Optional.of(url(masters.get(0).port()))
        : Optional.empty();
  }

  /** A client with all rights for a node on this machine. */
  RemoteKeys client(String url) throws IOException {
    return home.client(url);
  }

  /** Whether a node answers at this URL. */
  public boolean isReady(String url) throws IOException {
    return isReady(client(url), false);
  }

  /** A shell command that runs this program for this home. */
  String shellCommand(String subcommand) throws IOException {
    Path usual = Home.defaultDirectory(environment);
    boolean isUsual = Files.exists(usual) && Files.isSameFile(usual, home.directory());
    String place = isUsual ? "" : " --home " + ThisProgram.quoted(home.directory());
    return ThisProgram.name() + " " + subcommand + place;
  }

  /**
   * Saves the cluster secret from the environment variables in the home directory, unless that
   * directory already has a secret.
   */
  public void saveSecretFromEnvironment() throws IOException {
    if (home.hasOwnSecretFile() && !Files.exists(home.secret())) {
      Optional<String> given = NodeProtection.givenSecret(environment);
      if (given.isPresent()) {
        refuseRunningNodes("a secret");
        Protection.saveSecret(home, given.get());
      }
    }
  }

  /**
   * Decides which security settings the nodes use. Fails if they need a secret and there is no
   * secret file, or if a node is already running without the secret.
   */
  @CanIgnoreReturnValue
  public NodeProtection requireProtection() throws IOException {
    Set<StartupFact> facts = NodeProtection.factsOf(environment);
    facts.addAll(home.protectionFacts());
    facts.add(StartupFact.SINGLE_NODE);
    NodeProtection protection = NodeProtection.decide(facts);
    if (protection.hasTokens() && !Files.exists(home.secret())) {
      throw new CommandFailure(
          "The nodes need a secret, and there is no file %s. kittenfs up --secure creates it."
              .formatted(home.secret()));
    }
    for (BackgroundNode node : running()) {
      if (protection.hasTokens() && node.runsWithoutSecret()) {
        refuseRunningNodes("a secret");
      }
    }
    return protection;
  }

  /**
   * Fails if any node is running. Call this before adding a protection (a secret or certificates),
   * because nodes that run without it could not communicate with new nodes.
   */
  void refuseRunningNodes(String missingProtection) throws IOException {
    if (!running().isEmpty()) {
      throw new CommandFailure(
          "The nodes in %s run without %s. Stop them first: %s"
              .formatted(home.directory(), missingProtection, shellCommand("down")));
    }
  }

  /** Fails if another program uses the port of a node that does not run yet. */
  public void refuseTakenPort(BackgroundNode node) throws IOException {
    if (node.process().isPresent() || !node.isPortTaken()) {
      return;
    }
    throw new CommandFailure(
        """
        Port %d is in use by %s, so the %s was not started.
        Stop it, or choose another port (for kittenfs up: KITTEN_BASE_PORT=%d).\
        """
            .formatted(
                node.port(),
                node.homeOfNodeUsingPort()
                    .map(other -> "a node of another cluster, KITTEN_HOME=" + other)
                    .orElse("another program"),
                node.role(),
                node.port() < 60_000 ? node.port() + 1_000 : 3_000));
  }

  /** Starts a node unless it is running, and waits until it is ready. */
  void start(BackgroundNode node, String... flags) throws IOException {
    launch(node, flags);
    awaitReady(node, List.of(flags).stream().anyMatch(flag -> flag.startsWith("--master=")));
  }

  /** Starts a node unless it is running. */
  public void launch(BackgroundNode node, String... flags) throws IOException {
    Optional<ProcessHandle> running = node.process();
    if (running.isPresent()) {
      boolean isOld =
          running.get().info().startInstant().filter(ThisProgram::isNewerThan).isPresent();
      out.printf(
          "%s on %s is running already (pid %d)%s%n",
          node.role(),
          url(node.port()),
          running.get().pid(),
          isOld ? ", from an older build: restart it to update it" : "");
      return;
    }
    refuseTakenPort(node);
    if (Files.exists(node.log())) {
      Path earlier = node.log().resolveSibling(node.log().getFileName() + ".1");
      Files.move(node.log(), earlier, StandardCopyOption.REPLACE_EXISTING);
    }
    Process process =
        ThisProgram.inBackground(environment, node.identifyingJvmOption(), arguments(node, flags))
            .redirectErrorStream(true)
            .redirectOutput(node.log().toFile())
            .start();
    process.getOutputStream().close();
    Files.write(node.pidFile(), (process.pid() + "\n").getBytes(StandardCharsets.US_ASCII));
  }

  /** The arguments that make this program run the node. */
  public String[] arguments(BackgroundNode node, String... flags) {
    List<String> own = new ArrayList<>(Arrays.asList(flags));
    if (node.role().equals("worker")) {
      own.add("--import-dir=" + home.importDirectory());
    }
    List<String> all = new ArrayList<>(List.of(node.role()));
    all.addAll(
        Arrays.asList(
            NodeFlags.withoutAdvertisedAddress(home, HOST)
                .argumentsFor(
                    new Home.Node(node.data(), node.port()), own.toArray(String[]::new))));
    return all.toArray(String[]::new);
  }

  /**
   * Waits until a node answers.
   *
   * @param joinsCluster whether the node also needs an index from its master
   */
  public void awaitReady(BackgroundNode node, boolean joinsCluster) throws IOException {
    RemoteKeys client = client(url(node.port()));
    Stopwatch waited = Stopwatch.createStarted();
    while (!isReady(client, joinsCluster)) {
      if (isGone(node)) {
        throw endedBeforeReady(node);
      }
      if (waited.elapsed().compareTo(timeout) >= 0) {
        throw new CommandFailure(
            "The %s was not ready after %d seconds.%s"
                .formatted(node, timeout.toSeconds(), lastLogLines(node)));
      }
      Uninterruptibles.sleepUninterruptibly(POLL_INTERVAL);
    }
    // Another program may have taken the port in between and be the one that answers.
    if (isGone(node)) {
      throw endedBeforeReady(node);
    }
    out.printf(
        "%s on %s is ready (pid %s, log %s)%n",
        node.role(), url(node.port()), TextFile.readValue(node.pidFile()), node.log());
  }

  /** Whether a node answers and, if it joins a cluster, has its index. */
  private static boolean isReady(RemoteKeys client, boolean joinsCluster) throws IOException {
    try {
      client.ask(Call.of("GET", "/health"));
      // A worker that has no index yet answers null, for which ask throws a CommandFailure.
      return !joinsCluster || client.ask("/getindex", Integer.class) >= 0;
    } catch (CommandFailure e) {
      return false;
    }
  }

  /**
   * Whether a node does not run. Checks twice, because a process has no command line while it
   * starts.
   */
  private static boolean isGone(BackgroundNode node) throws IOException {
    if (node.process().isPresent()) {
      return false;
    }
    Uninterruptibles.sleepUninterruptibly(POLL_INTERVAL);
    return node.process().isEmpty();
  }

  private static CommandFailure endedBeforeReady(BackgroundNode node) throws IOException {
    Files.deleteIfExists(node.pidFile());
    return new CommandFailure("The " + node + " ended before it was ready." + lastLogLines(node));
  }

  private static String lastLogLines(BackgroundNode node) {
    try {
      List<String> lines = TextFile.readLeniently(node.log()).lines().toList();
      return "\nThe last lines of "
          + node.log()
          + ":\n  | "
          + String.join(
              "\n  | ", lines.subList(Math.max(0, lines.size() - LOG_LINES_SHOWN), lines.size()));
    } catch (IOException e) {
      return "";
    }
  }

  /** The nodes that run in the background, workers first. */
  List<BackgroundNode> running() throws IOException {
    List<BackgroundNode> running = new ArrayList<>();
    try (Stream<Path> files = Files.list(home.pidDirectory())) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Matcher name = PID_FILE.matcher(file.getFileName().toString());
        if (name.matches()) {
          BackgroundNode node = node(name.group(1), Integer.parseInt(name.group(2)));
          if (isGone(node)) {
            Files.deleteIfExists(file);
          } else {
            running.add(node);
          }
        }
      }
    }
    return running;
  }

  /**
   * Stops running nodes, the workers first. The workers stop at the same time, because each waits
   * until others lead its groups.
   */
  void stop(List<BackgroundNode> nodes) throws IOException {
    for (String role : List.of("worker", "master")) {
      Map<BackgroundNode, ProcessHandle> stopping = new LinkedHashMap<>();
      for (BackgroundNode node : nodes) {
        Optional<ProcessHandle> running = node.process();
        // A node without a process has ended by itself meanwhile.
        if (node.role().equals(role) && running.isPresent()) {
          stopping.put(node, running.get());
          beginToStop(node, running.get());
        }
      }
      for (Map.Entry<BackgroundNode, ProcessHandle> node : stopping.entrySet()) {
        awaitStop(node.getKey(), node.getValue());
      }
    }
  }

  private void beginToStop(BackgroundNode node, ProcessHandle process) throws IOException {
    if (!process.supportsNormalTermination()) {
      // Windows can only kill a process. Closing the store first lets the node finish the requests
      // that it has begun.
      close(node);
    }
    process.destroy();
  }

  /** Waits for a node to stop, and kills it if the timeout passes first. */
  private void awaitStop(BackgroundNode node, ProcessHandle process) throws IOException {
    if (!awaitEnd(node)) {
      out.printf("The %s did not stop in %d seconds: killing it%n", node, timeout.toSeconds());
      process.destroyForcibly();
      awaitEnd(node);
    }
    Files.deleteIfExists(node.pidFile());
    out.printf("stopped the %s (pid %d)%n", node, process.pid());
  }

  private void close(BackgroundNode node) throws IOException {
    RemoteKeys client = client(url(node.port()));
    try {
      client.ask(Call.of("POST", "/close"));
    } catch (CommandFailure e) {
      out.printf("The %s could not close its store: %s%n", node, e.getMessage());
    }
  }

  /**
   * Waits for the end of a node. An ended process may stay listed for seconds, but without its
   * command line.
   */
  private boolean awaitEnd(BackgroundNode node) throws IOException {
    Stopwatch waited = Stopwatch.createStarted();
    while (node.process().isPresent() && waited.elapsed().compareTo(timeout) < 0) {
      Uninterruptibles.sleepUninterruptibly(POLL_INTERVAL);
    }
    return node.process().isEmpty();
  }
}
