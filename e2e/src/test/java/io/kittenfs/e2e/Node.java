package io.kittenfs.e2e;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import io.kittenfs.simulation.clients.Elections;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.Assertions;

/**
 * A master or a worker that runs in another process with a log file. Requests are thread-safe;
 * starting and stopping is not. Closing it kills the process.
 */
public final class Node implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private final NodeSetup setup;
  private final HttpClient client;
  private final int port;

  /** The present process, which the master and the worker of a server share. */
  private final AtomicReference<Process> process;

  Node(NodeSetup setup) {
    this(setup, setup.port(), new AtomicReference<>());
  }

  private Node(NodeSetup setup, int port, AtomicReference<Process> process) {
    this.setup = setup;
    this.port = port;
    this.process = process;
    HttpClient.Builder builder = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1);
    setup.trusting().ifPresent(builder::sslContext);
    this.client = builder.build();
  }

  /** The worker of a server with a list of machines. It lives and dies with this master. */
  public Node worker() {
    return new Node(setup, setup.port() + 1, process);
  }

  /** Starts the process with the existing data, and waits until it is healthy. */
  public void start() throws IOException {
    launch();
    awaitHealth();
  }

  /** Starts the process with the existing data, without waiting. */
  public void launch() throws IOException {
    process.set(
        setup
            .process()
            .redirectErrorStream(true)
            .redirectOutput(Redirect.appendTo(setup.log().toFile()))
            .start());
  }

  /** Waits until the launched process is healthy; ends it if it does not become healthy. */
  public void awaitHealth() {
    try {
      await(setup.name() + " is healthy")
          .pollInterval(Duration.ofMillis(50))
          .failFast(this::checkAlive)
          .until(this::isHealthy);
    } catch (RuntimeException e) {
      close();
      throw e;
    }
  }

  private void checkAlive() {
    if (!process.get().isAlive()) {
      throw new AssertionError(setup.name() + " ended:\n" + log());
    }
  }

  private boolean isHealthy() throws InterruptedException {
    try {
      return send("GET", "/health").statusCode() == 200;
    } catch (UncheckedIOException e) {
      return false;
    }
  }

  /** Waits until this worker has its index. */
  public Node awaitIndex() {
    try {
      await(setup.name() + " has an index")
          .pollInterval(Duration.ofMillis(50))
          .failFast(this::checkAlive)
          .until(() -> index() >= 0);
    } catch (ConditionTimeoutException e) {
      throw new AssertionError(setup.name() + " got no index:\n" + log(), e);
    }
    return this;
  }

  /** The index of this worker; -1 if it has none yet. */
  public int index() {
    try {
      String index = send("GET", "/getindex").body().strip();
      return index.matches("[0-9]+") ? Integer.parseInt(index) : -1;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return -1;
    }
  }

  /** Kills the process as {@code kill -9} does. */
  public void kill() throws InterruptedException {
    process.get().destroyForcibly().waitFor();
  }

  /** Kills the process, and deletes all its data. */
  public void loseDisk() throws InterruptedException, IOException {
    kill();
    MoreFiles.deleteRecursively(setup.data(), RecursiveDeleteOption.ALLOW_INSECURE);
  }

  /** The data directory, unless it comes from a pool. */
  public Path data() {
    return setup.data();
  }

  /** The name in this test, such as {@code worker0}. */
  public String name() {
    return setup.name();
  }

  /** Freezes the process: it keeps its connections but does not respond. */
  public void suspend() throws IOException, InterruptedException {
    signal("-STOP");
  }

  /** Resumes a frozen process. */
  public void resume() throws IOException, InterruptedException {
    signal("-CONT");
  }

  /** Makes the process write a thread dump to its log. */
  public void writeThreads() throws IOException, InterruptedException {
    signal("-QUIT");
  }

  private void signal(String signal) throws IOException, InterruptedException {
    int exitCode = new ProcessBuilder("kill", signal, Long.toString(pid())).start().waitFor();
    if (exitCode != 0) {
      throw new IOException("kill " + signal + " ended with " + exitCode);
    }
  }

  /**
   * Asks the process to stop, as {@code kill} does, and waits for its end. On Windows it is killed.
   */
  public void stop() throws InterruptedException {
    process.get().destroy();
    if (!process.get().waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
      throw new AssertionError(setup.name() + " did not stop:\n" + log());
    }
  }

  public long pid() {
    return process.get().pid();
  }

  public boolean isAlive() {
    return process.get().isAlive();
  }

  /** The exit code of the process, which must have ended. */
  public int exitCode() {
    return process.get().exitValue();
  }

  /** The URL of a path on this node. */
  public String url(String path) {
    String scheme = setup.trusting().isPresent() ? "https" : "http";
    return scheme + "://" + setup.host() + ":" + port + path;
  }

  public int port() {
    return port;
  }

  /** Everything that the node has logged since its first start. */
  public String log() {
    try {
      return Files.readString(setup.log());
    } catch (IOException e) {
      return "(no log: " + e.getMessage() + ")";
    }
  }

  /** Sends a request without a body. */
  public HttpResponse<String> send(String method, String path) throws InterruptedException {
    return send(method, path, BodyPublishers.noBody(), BodyHandlers.ofString());
  }

  /** Sends a request with any kind of bodies. */
  public <T> HttpResponse<T> send(
      String method, String path, BodyPublisher body, BodyHandler<T> answer)
      throws InterruptedException {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(url(path))).timeout(TIMEOUT).method(method, body);
    setup.token().ifPresent(token -> request.header("Authorization", "Bearer " + token));
    try {
      return client.send(request.build(), answer);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Stores bytes under a key of letters, digits and slashes, and returns the status. */
  int put(String key, byte[] value) throws InterruptedException {
    return send("PUT", "/put/" + key, BodyPublishers.ofByteArray(value), BodyHandlers.ofString())
        .statusCode();
  }

  /** Stores text, and returns the status. */
  int put(String key, String value) throws InterruptedException {
    return put(key, value.getBytes(StandardCharsets.UTF_8));
  }

  /** Reads a key. */
  HttpResponse<byte[]> get(String key) throws InterruptedException {
    return send("GET", "/get/" + key, BodyPublishers.noBody(), BodyHandlers.ofByteArray());
  }

  /** Reads a key as a stream, which the caller closes. */
  HttpResponse<InputStream> stream(String key) throws InterruptedException {
    return send("GET", "/get/" + key, BodyPublishers.noBody(), BodyHandlers.ofInputStream());
  }

  @Override
  public void close() {
    if (process.get() != null) {
      process.get().destroyForcibly();
      try {
        process.get().waitFor();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /**
   * Sends a request for a key with three copies, and repeats it only after {@link Elections} that
   * this master reports.
   */
  public <T> HttpResponse<T> acrossElections(Callable<HttpResponse<T>> request) {
    return new Elections(
            () -> call(() -> new ObjectMapper().readTree(send("GET", "/groups").body())))
        .send(() -> call(request), HttpResponse::statusCode);
  }

  private static <T> T call(Callable<T> action) {
    return Assertions.assertDoesNotThrow(action::call);
  }
}
