package io.kittenfs.e2e;

import com.google.common.collect.ImmutableList;
import io.kittenfs.fixture.LeasedPorts;
import io.kittenfs.tls.TlsFiles;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/**
 * The configuration with which a node is started. Its port is chosen here, and stays the same after
 * a restart.
 */
public final class NodeSetup {
  /**
   * The second compiler and a parallel collector pay off only after minutes. Loading classes causes
   * no full collections. The store asserts its invariants.
   */
  static final List<String> SHORT_LIFE =
      List.of(
          "-XX:TieredStopAtLevel=1",
          "-XX:+UseSerialGC",
          "-XX:MetaspaceSize=256m",
          "-XX:-UsePerfData",
          "-ea:io.kittenfs...");

  /** The role of {@code kittenfs serve}, which has three ports: master, worker and Raft. */
  static final String SERVER = "app";

  private final String role;
  private final Path directory;
  private final String name;
  private int port;
  private final List<String> prefix = new ArrayList<>();
  private final List<String> options = new ArrayList<>();
  private final List<String> flags = new ArrayList<>();
  private final Map<String, String> environment = new HashMap<>();
  private Class<?> main;
  private Path data;
  private Path pool;
  private String host = "127.0.0.1";
  private boolean archived = true;
  private SSLContext trusting;
  private Optional<String> token = Optional.empty();
  private Supplier<Path> jar;

  private NodeSetup(String role, Path directory, String name) {
    this.role = role;
    this.directory = directory;
    this.name = name;
    this.data = directory.resolve(name);
    this.port = LeasedPorts.nextInARow(role.equals(SERVER) ? 3 : 1);
    this.jar = () -> jar(role);
  }

  /** A master with its data and log in this directory, under this name. */
  public static NodeSetup master(Path directory, String name) {
    return new NodeSetup("master", directory, name);
  }

  /** A worker with its data and log in this directory, under this name. */
  public static NodeSetup worker(Path directory, String name) {
    return new NodeSetup("worker", directory, name);
  }

  /** {@code kittenfs serve} with its data and log in this directory, under this name. */
  public static NodeSetup server(Path directory, String name) {
    return new NodeSetup(SERVER, directory, name);
  }

  /** A node with its data and log in this directory, under the name of its role. */
  static NodeSetup of(String role, Path directory) {
    return new NodeSetup(role, directory, role);
  }

  /** Adds flags of the node. */
  public NodeSetup flags(String... more) {
    flags.addAll(List.of(more));
    return this;
  }

  /**
   * Makes the node use TLS.
   *
   * @param files with a certificate and an authority
   * @param trusting checks its certificate in this process
   */
  public NodeSetup tls(TlsFiles files, SSLContext trusting) {
    this.trusting = trusting;
    TlsFiles.Identity identity = files.identity().orElseThrow();
    return flags(
        "--tls-cert",
        identity.certificate().toString(),
        "--tls-key",
        identity.key().toString(),
        "--tls-ca",
        files.authorities().orElseThrow().toString());
  }

  /** Sets how this process calls the node. */
  public NodeSetup calledWith(ClientSecurity security) {
    token = security.token();
    security.authority().ifPresent(authority -> trusting = authority.sslContext());
    return this;
  }

  /** Adds options of the Java virtual machine. */
  public NodeSetup options(String... more) {
    options.addAll(List.of(more));
    return this;
  }

  /** Adds a command in front, such as a tracer, which must exec the node. */
  public NodeSetup prefix(String... words) {
    prefix.addAll(List.of(words));
    return this;
  }

  /** Adds a variable to the environment. */
  public NodeSetup environment(String variable, String value) {
    environment.put(variable, value);
    return this;
  }

  /**
   * Runs a main class of the tests instead of the node's own, with the node's jar on the class
   * path, such as a node with a deliberate fault.
   */
  public NodeSetup main(Class<?> other) {
    main = other;
    return this;
  }

  /**
   * Runs a jar of another release.
   *
   * @param other the jar at each start
   */
  public NodeSetup jar(Supplier<Path> other) {
    jar = other;
    return withoutArchive();
  }

  /** Starts the node without a {@link ClassArchive}, which is slower. */
  NodeSetup withoutArchive() {
    archived = false;
    return this;
  }

  /** Uses this port, such as that of another node that has stopped. */
  public NodeSetup at(int other) {
    port = other;
    return this;
  }

  /** Uses another data directory. */
  public NodeSetup data(Path other) {
    data = other;
    return this;
  }

  /** Uses a data directory from this pool. */
  public NodeSetup pool(Path directories) {
    pool = directories;
    return this;
  }

  /**
   * Runs a server on another host.
   *
   * @param address at which others reach it
   * @param enter command prefix that starts a process there
   */
  public NodeSetup host(String address, String... enter) {
    host = address;
    return prefix(enter);
  }

  /** Starts the node without waiting for it. */
  public Node launch() throws IOException {
    Node node = new Node(this);
    node.launch();
    return node;
  }

  /** Starts the node, and waits until it is healthy. */
  public Node start() throws IOException {
    Node node = new Node(this);
    node.start();
    return node;
  }

  /** Starts a node that is expected to refuse to run, and waits for its end. */
  EndedProcess startExpectingItsEnd() throws IOException, InterruptedException {
    return EndedProcess.of(process());
  }

  /** The process of the node, not started yet. */
  ProcessBuilder process() {
    ProcessBuilder process = new ProcessBuilder(command());
    process.environment().putAll(environment);
    return process;
  }

  /** The beginning of every command with which a test starts a jar of KittenFS. */
  static List<String> java(String role, boolean usesArchive) {
    return ImmutableList.<String>builder()
        .add(Path.of(System.getProperty("java.home"), "bin", "java").toString())
        .addAll(SHORT_LIFE)
        .addAll(usesArchive ? ClassArchive.options(role) : List.of())
        .build();
  }

  private List<String> command() {
    List<String> command = new ArrayList<>(prefix);
    command.addAll(java(role, archived));
    command.addAll(options);
    command.addAll(program());
    if (role.equals(SERVER)) {
      command.addAll(List.of("serve", data.toString(), "--host", host));
    } else {
      command.addAll(
          pool == null
              ? List.of("--data", data.toString())
              : List.of("--data-pool", pool.toString()));
    }
    command.addAll(List.of("--port", Integer.toString(port)));
    command.addAll(flags);
    return command;
  }

  /** The jar of a role. */
  public static Path jar(String role) {
    return Path.of(System.getProperty("kittenfs." + role + ".jar"));
  }

  private List<String> program() {
    String file = jar.get().toString();
    if (main == null) {
      return List.of("-jar", file);
    }
    String path = file + File.pathSeparator + directoryOf(main);
    return List.of("-cp", path, main.getName());
  }

  private static Path directoryOf(Class<?> type) {
    return Path.of(URI.create(type.getProtectionDomain().getCodeSource().getLocation().toString()));
  }

  /** The data directory, unless it comes from a pool. */
  Path data() {
    return data;
  }

  /** The address at which others reach the node. */
  public String host() {
    return host;
  }

  /** The name of the node and of its log, such as {@code worker0}. */
  public String name() {
    return name;
  }

  public int port() {
    return port;
  }

  /** Checks the certificate of the node; empty if it uses plain HTTP. */
  Optional<SSLContext> trusting() {
    return Optional.ofNullable(trusting);
  }

  Optional<String> token() {
    return token;
  }

  Path log() {
    return directory.resolve(name + ".log");
  }
}
