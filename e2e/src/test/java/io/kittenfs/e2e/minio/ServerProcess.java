package io.kittenfs.e2e.minio;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kittenfs.e2e.AppJar;
import io.kittenfs.e2e.EndedProcess;
import io.kittenfs.e2e.doors.Programs;
import io.kittenfs.fixture.LeasedPorts;
import io.kittenfs.http.RawClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A process of MinIO, or one of KittenFS in its place, on loopback. */
final class ServerProcess implements AutoCloseable {
  static final String USER = "minio@example";
  static final String PASSWORD = "a password/+";
  static final Map<String, String> VARIABLES =
      Map.of("MINIO_ROOT_USER", USER, "MINIO_ROOT_PASSWORD", PASSWORD, "MINIO_DOMAIN", "s3.test");

  private final int port;
  private final Process process;
  private final Path log;

  /** The words that run the command {@code kittenfs} that came with this server. */
  private List<String> ownCommand = AppJar.command(Map.of()).command();

  private ServerProcess(ProcessBuilder command, int port, Path data, Predicate<ServerProcess> ready)
      throws IOException {
    this.log = data.resolveSibling(data.getFileName() + ".log");
    this.port = port;
    this.process = command.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    try {
      await()
          .atMost(Duration.ofMinutes(2))
          .ignoreException(UncheckedIOException.class)
          .until(() -> !process.isAlive() || ready.test(this));
      assertThat(process.isAlive()).as("%s", log()).isTrue();
    } catch (RuntimeException | AssertionError e) {
      close();
      throw e;
    }
  }

  /**
   * @param prefix a command that runs the rest
   */
  static ServerProcess kittenfs(Path data, Map<String, String> more, String... prefix)
      throws IOException {
    int port = LeasedPorts.next();
    ProcessBuilder command = serve(data, port, more);
    command.command(Stream.concat(Stream.of(prefix), command.command().stream()).toList());
    return new ServerProcess(command, port, data, ServerProcess::isHealthy);
  }

  /** The jar of KittenFS 1.2.0. Skips the test if {@code .ci/run} has not built it. */
  static Path jarOf120() {
    Path jar = Path.of(System.getProperty("kittenfs.releases", ""), "882c5f2f", "kittenfs.jar");
    assumeTrue(Files.exists(jar), "1.2.0 is not built");
    return jar.toAbsolutePath();
  }

  /** An earlier release of KittenFS. */
  static ServerProcess kittenfs(Path jar, Path data, Map<String, String> more) throws IOException {
    int port = LeasedPorts.next();
    ProcessBuilder command = serve(data, port, more);
    List<String> words = command.command();
    command.command(
        Stream.concat(
                Stream.of(words.get(0), "-jar", jar.toString()),
                words.stream().skip(words.indexOf("serve")))
            .toList());
    ServerProcess server = new ServerProcess(command, port, data, ServerProcess::isHealthy);
    server.ownCommand = List.of(words.get(0), "-jar", jar.toString());
    return server;
  }

  /** KittenFS in a new directory, after it has imported these drives of MinIO. */
  static ServerProcess kittenfsFrom(Path drives, Path data, Map<String, String> more)
      throws IOException {
    int port = LeasedPorts.next();
    ProcessBuilder command = serve(data, port, more);
    command.command().add("--restore=" + drives);
    return new ServerProcess(command, port, data, ServerProcess::isHealthy);
  }

  /** Starts KittenFS with the same root user, but without {@code --minio}. */
  static ServerProcess kittenfsWithItsOwnDefaults(Path data) throws IOException {
    int port = LeasedPorts.next();
    ProcessBuilder command =
        AppJar.command(
            Map.of("KITTEN_ROOT_USER", USER, "KITTEN_ROOT_PASSWORD", PASSWORD),
            "serve",
            data.toString(),
            "--port=" + port);
    return new ServerProcess(command, port, data, ServerProcess::isHealthy);
  }

  private static ProcessBuilder serve(Path data, int port, Map<String, String> more) {
    ProcessBuilder command =
        AppJar.command(
            VARIABLES, "serve", "--minio", data.toString(), "--host=127.0.0.1", "--port=" + port);
    command.environment().putAll(more);
    return command;
  }

  /** Skips the test if MinIO is not installed. */
  static ServerProcess minio(Path data) throws IOException, InterruptedException {
    return minio("minio", data);
  }

  /** The same for the release with this command. */
  static ServerProcess minio(String program, Path data) throws IOException, InterruptedException {
    return minio(program, data, Map.of());
  }

  /** The same with further variables. */
  static ServerProcess minio(String program, Path data, Map<String, String> more)
      throws IOException, InterruptedException {
    return minio(program, data, more, ServerProcess::isHealthy);
  }

  /** The same for drives of which some may be offline, so that MinIO never reports health. */
  static ServerProcess degradedMinio(String program, Path data, Map<String, String> more)
      throws IOException, InterruptedException {
    return minio(program, data, more, ServerProcess::hasLoadedUsersAndBuckets);
  }

  private static ServerProcess minio(
      String program, Path data, Map<String, String> more, Predicate<ServerProcess> ready)
      throws IOException, InterruptedException {
    Programs.run(program, "");
    int port = LeasedPorts.next();
    // MinIO stores this argument, and needs a write quorum to start with another.
    String drives = data.getFileName().toString();
    ProcessBuilder command =
        new ProcessBuilder(program, "server", "--quiet", "--address=127.0.0.1:" + port, drives)
            .directory(data.getParent().toFile());
    command.environment().putAll(VARIABLES);
    command.environment().putAll(more);
    command
        .environment()
        .putAll(
            Map.of(
                "MINIO_UPDATE",
                "off",
                "MINIO_BROWSER",
                "off",
                // Lets several drives share a disk.
                "MINIO_CI_CD",
                "on",
                "MINIO_CALLHOME_ENABLE",
                "off",
                "HOME",
                data.getParent().toString()));
    try {
      return new ServerProcess(command, port, data, ready);
    } catch (AssertionError e) {
      // MinIO's JSON library has a race at its first use, when several policies are loaded at once.
      if (!String.valueOf(e.getMessage()).contains("goccy/go-json/internal/decoder")) {
        throw e;
      }
      return new ServerProcess(command, port, data, ready);
    }
  }

  /** Starts an S3 server of another kind, and waits until it listens. */
  static ServerProcess other(ProcessBuilder command, int port, Path data)
      throws IOException, InterruptedException {
    Programs.run(command.command().getFirst(), "");
    return new ServerProcess(command, port, data, ServerProcess::isListening);
  }

  private boolean isListening() {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      return socket.isConnected();
    } catch (IOException e) {
      return false;
    }
  }

  private boolean isHealthy() {
    return client().send("GET", "/minio/health/cluster").status() == 200;
  }

  private boolean hasLoadedUsersAndBuckets() {
    return client().send("GET", "/minio/health/cluster").header("x-minio-server-status") == null
        && root().s3("GET", "/minio/admin/v3/list-canned-policies", "").status() == 200;
  }

  /** All that the process has printed so far. */
  String log() throws IOException {
    return new String(Files.readAllBytes(log), StandardCharsets.UTF_8);
  }

  String url() {
    return "http://127.0.0.1:" + port;
  }

  RawClient client() {
    return new RawClient(port).stayingOpen();
  }

  SigningClient root() {
    return new SigningClient(client(), USER, PASSWORD);
  }

  /** The master and the worker of KittenFS. */
  List<RawClient> nodes() {
    return List.of(
        client(),
        new RawClient(
            URI.create(root().basic("GET", "/workers", "").json().findValue("url").asText())
                .getPort()));
  }

  /**
   * As {@link Programs#run}, with the keys of the root user in the variables of all clients, and
   * with the server's own command {@code kittenfs}.
   */
  void run(Path directory, String programs, String commands)
      throws IOException, InterruptedException {
    run(directory, programs, commands, EndedProcess.TIMEOUT);
  }

  /** The same with another limit of time. */
  void run(Path directory, String programs, String commands, Duration timeout)
      throws IOException, InterruptedException {
    Programs.run(
        programs,
        """
        cd '%s'
        unset AWS_CA_BUNDLE
        export HOME=$PWD AWS_EC2_METADATA_DISABLED=true MC_UPDATE=off MC_CONFIG_DIR=$PWD/mc no_proxy='*'
        export URL=%s PORT=%d AWS_ACCESS_KEY_ID='%s' AWS_SECRET_ACCESS_KEY='%s'
        export KITTEN_URL=$URL KITTEN_TOKEN=$AWS_ACCESS_KEY_ID:$AWS_SECRET_ACCESS_KEY
        kittenfs() { '%s' "$@"; }
        """
                .formatted(directory, url(), port, USER, PASSWORD, String.join("' '", ownCommand))
            + commands,
        timeout);
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
