package io.kittenfs.e2e.minio;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kittenfs.e2e.AppJar;
import io.kittenfs.e2e.EndedProcess;
import io.kittenfs.e2e.doors.Programs;
import io.kittenfs.fixture.LeasedPorts;
import io.kittenfs.http.RawClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A process of MinIO, or one of KittenFS in its place, on loopback. */
final class ServerProcess implements AutoCloseable {
  static final String USER = "minio@example";
  static final String PASSWORD = "a password/+";
  static final Map<String, String> VARIABLES =
      Map.of("MINIO_ROOT_USER", USER, "MINIO_ROOT_PASSWORD", PASSWORD, "MINIO_DOMAIN", "s3.test");

  private final int port;
  private final Process process;

  private ServerProcess(ProcessBuilder command, int port, Path data) throws IOException {
    Path log = data.resolveSibling(data.getFileName() + ".log");
    this.port = port;
    this.process = command.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    try {
      await()
          .atMost(Duration.ofMinutes(2))
          .ignoreException(UncheckedIOException.class)
          .until(
              () ->
                  !process.isAlive()
                      || client().send("GET", "/minio/health/cluster").status() == 200);
      assertThat(process.isAlive()).as("%s", Files.readString(log)).isTrue();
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
    ProcessBuilder command =
        AppJar.command(
            VARIABLES, "serve", "--minio", data.toString(), "--host=127.0.0.1", "--port=" + port);
    command.environment().putAll(more);
    command.command(Stream.concat(Stream.of(prefix), command.command().stream()).toList());
    return new ServerProcess(command, port, data);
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
    Programs.run(program, "");
    int port = LeasedPorts.next();
    ProcessBuilder command =
        new ProcessBuilder(
            program, "server", "--quiet", "--address=127.0.0.1:" + port, data.toString());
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
    return new ServerProcess(command, port, data);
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
   * with a command {@code kittenfs}.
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
                .formatted(
                    directory,
                    url(),
                    port,
                    USER,
                    PASSWORD,
                    String.join("' '", AppJar.command(Map.of()).command()))
            + commands,
        timeout);
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
