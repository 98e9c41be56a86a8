package io.kittenfs.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.ObjectArrays;
import com.google.common.collect.Streams;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.kittenfs.access.http.GuardedRoutes;
import io.kittenfs.app.TestServer;
import io.kittenfs.fixture.Effort;
import io.kittenfs.http.RawClient;
import io.kittenfs.simulation.checks.Reply;
import io.kittenfs.simulation.checks.S3Requests;
import io.kittenfs.simulation.checks.S3Sample;
import io.kittenfs.simulation.checks.TestedCluster;
import io.kittenfs.tasks.Scheduler;
import io.kittenfs.tasks.SystemScheduler;
import io.kittenfs.wire.WireJson;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;

/** A real server with a secret and an access log, for the promises that need Jetty or a disk. */
final class ServedStore extends TestServer implements TestedCluster {
  private final Random random = new Random(Effort.seed());
  private final SystemScheduler scheduler = new SystemScheduler();
  private final Path directory;

  ServedStore(Path directory) throws IOException {
    this(directory, Map.of());
  }

  ServedStore(Path directory, Map<String, String> variables) throws IOException {
    super(
        Files.createDirectories(directory).resolve("data"),
        0,
        merged(
            merged(variables, GUARDED),
            Map.of(
                "KITTEN_ACCESS_LOG", directory.resolve("access.log").toString(),
                // The native engine enlarges its files in advance.
                "KITTEN_ENGINE", "java",
                "KITTEN_FSYNC", "off")));
    this.directory = directory;
  }

  /** It is complete once the store is closed. */
  Path accessLog() {
    return directory.resolve("access.log");
  }

  long bytesOnDisk() {
    return Streams.stream(
            com.google.common.io.Files.fileTraverser()
                .breadthFirst(directory.resolve("data/worker/cluster").toFile()))
        .mapToLong(File::length)
        .sum();
  }

  @Override
  public List<String> nodes() {
    return List.of("http://localhost:" + port(), "http://localhost:" + workerPort());
  }

  @Override
  public Reply send(String node, String method, String target, String body, String... headers) {
    boolean hasCredentials =
        target.contains("Signature=")
            || Stream.of(headers).anyMatch(it -> it.startsWith("Authorization"));
    var reply =
        new RawClient(URI.create(node).getPort())
            .stayingOpen()
            .sendText(
                method,
                target,
                body,
                hasCredentials
                    ? headers
                    : ObjectArrays.concat(headers, GuardedRoutes.bearer(GuardedRoutes.SECRET)));
    return new Reply(reply.status(), reply.text(), reply::header);
  }

  /** Sends a request of the operator, which must succeed. */
  @CanIgnoreReturnValue
  Reply order(String method, String target, String body) {
    Reply reply = send(nodes().get(0), method, target, body);
    assertThat(reply.status()).as("%s %s: %s", method, target, reply).isLessThan(300);
    return reply;
  }

  /** Creates a token; for all keys without a bucket. */
  JsonNode token(String bucket, String... rights) {
    return order(
            "POST",
            "/tokens",
            WireJson.text(
                bucket.isEmpty()
                    ? Map.of("name", "all", "rights", rights)
                    : Map.of("name", bucket, "rights", rights, "prefixes", List.of(bucket + "/"))))
        .json();
  }

  TokenUser user(JsonNode token) throws IOException {
    return new TokenUser(
        this,
        kind -> nodes().subList(kind.equals("worker") ? 1 : 0, kind.equals("master") ? 1 : 2),
        token);
  }

  @CanIgnoreReturnValue
  S3Requests.Response s3(JsonNode token, S3Sample sample) {
    return new S3Requests(this, token)
        .send(nodes().get(0), sample.method(), sample.target(), sample.body(), sample.headers());
  }

  /** Stores a version. */
  TokenUser.Target store(String key, String value) {
    order("PUT", "/kv/" + key, value);
    return new TokenUser.Target(key, history(key).get(0));
  }

  /** The ids of a key's versions, the newest first. */
  List<String> history(String key) {
    return order("GET", "/kv:versions?prefix=" + key, "").json().findValuesAsText("version");
  }

  @Override
  public boolean keepsDecisions() {
    return false;
  }

  @Override
  public Scheduler scheduler() {
    return scheduler;
  }

  @Override
  public Random random() {
    return random;
  }

  @Override
  public InstantSource clock() {
    return InstantSource.system();
  }

  @Override
  public void close() {
    stop();
    scheduler.releaseThreads();
  }
}
