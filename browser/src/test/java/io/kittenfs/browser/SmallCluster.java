package io.kittenfs.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kittenfs.fixture.LeasedPorts;
import io.kittenfs.http.RawClient;
import io.kittenfs.http.access.GuardedRoutes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;

/** A master and a worker, each in a separate process. */
final class SmallCluster implements AutoCloseable {
  private final Path directory;
  private final List<String> flags;
  private final List<Process> processes = new ArrayList<>();
  private final int masterPort = LeasedPorts.next();
  private final int workerPort = LeasedPorts.next();

  /**
   * Starts both nodes, and waits until every key can be reached.
   *
   * @param directory for their data and logs
   * @param flags of both nodes
   */
  SmallCluster(Path directory, String... flags) {
    this.directory = directory;
    this.flags = List.of(flags);
    try {
      start("master", masterPort, "--new-cluster", "--allowed-host", Chromium.HOST_NAME);
      start("worker", workerPort, "--master", "http://127.0.0.1:" + masterPort);
      await().until(() -> isReady(masterPort) && isReady(workerPort));
    } catch (RuntimeException | Error e) {
      try (this) {
        throw e;
      }
    }
  }

  /** A cluster that requires a token or {@link GuardedRoutes#SECRET}. */
  static SmallCluster guarded(Path directory) throws IOException {
    Path secret = directory.resolve("secret");
    Files.createFile(
        secret, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    Files.writeString(secret, GuardedRoutes.SECRET);
    return new SmallCluster(directory, "--cluster-secret-file", secret.toString());
  }

  /** Creates a token with all rights, and waits until both nodes know it. */
  String token() {
    String wanted = "{\"name\": \"me\", \"rights\": [\"admin\"]}";
    String token =
        master()
            .sendText("POST", "/tokens", wanted, GuardedRoutes.bearer(GuardedRoutes.SECRET))
            .json()
            .path("token")
            .asText();
    await()
        .until(() -> worker().send("GET", "/stats", GuardedRoutes.bearer(token)).status() == 200);
    return token;
  }

  private void start(String role, int port, String... more) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx128m"));
    command.addAll(List.of("-XX:+UnlockDiagnosticVMOptions", "-XX:-BytecodeVerificationRemote"));
    command.addAll(List.of("-cp", System.getProperty("java.class.path")));
    command.add("io.kittenfs." + role + ".Launcher");
    command.addAll(List.of("--port", "" + port, "--data", directory.resolve(role).toString()));
    command.addAll(List.of(more));
    command.addAll(flags);
    try {
      processes.add(
          new ProcessBuilder(command)
              .redirectErrorStream(true)
              .redirectOutput(Redirect.to(directory.resolve(role + ".log").toFile()))
              .start());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private boolean isReady(int port) {
    assertThat(processes).as("see the logs in " + directory).allMatch(Process::isAlive);
    try {
      return new RawClient(port).send("GET", "/ready").status() == 200;
    } catch (UncheckedIOException e) {
      return false;
    }
  }

  RawClient master() {
    return new RawClient(masterPort);
  }

  RawClient worker() {
    return new RawClient(workerPort);
  }

  /** Stores text with a type that a browser shows. */
  void put(String key, String text, String... headers) {
    List<String> all = new ArrayList<>(List.of(headers));
    all.add("Content-Type: text/plain; charset=utf-8");
    String target = "/kv?key=" + URLEncoder.encode(key, StandardCharsets.UTF_8);
    assertThat(worker().sendText("PUT", target, text, all.toArray(String[]::new)).status())
        .isEqualTo(201);
  }

  @Override
  public void close() {
    processes.forEach(Process::destroyForcibly);
    processes.forEach(process -> process.onExit().join());
  }
}
