package io.kittenfs.e2e.torture;

import com.google.common.collect.Lists;
import io.kittenfs.simulation.checks.Reply;
import io.kittenfs.simulation.checks.TestedCluster;
import io.kittenfs.tasks.Scheduler;
import io.kittenfs.tasks.SystemScheduler;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Random;
import okhttp3.OkHttpClient;
import okhttp3.Protocol;
import okhttp3.Request;
import okhttp3.RequestBody;
import okhttp3.Response;

/** Real servers, as their clients see them. Thread-safe. */
final class RealAccess implements TestedCluster, AutoCloseable {
  /** Longer than any node takes to give up on a small request. */
  private static final Duration TIMEOUT = Duration.ofSeconds(15);

  private final Servers servers;
  private final boolean keepsDecisions;
  private final Random random;
  private final OkHttpClient http;
  private final Scheduler scheduler = new SystemScheduler();

  RealAccess(Servers servers, int copies, long seed) {
    this.servers = servers;
    this.keepsDecisions = copies > 1;
    this.random = new Random(seed);
    // S3 clients speak HTTP/1.1.
    this.http =
        servers
            .security()
            .client(TIMEOUT)
            .newBuilder()
            .protocols(List.of(Protocol.HTTP_1_1))
            .build();
  }

  @Override
  public List<String> nodes() {
    return Lists.reverse(servers.urls());
  }

  @Override
  public Reply send(String node, String method, String target, String body, String... headers) {
    boolean hasBody = method.equals("PUT") || method.equals("POST");
    Request.Builder request =
        new Request.Builder()
            .url(node + target)
            .method(
                method, hasBody ? RequestBody.create(body.getBytes(StandardCharsets.UTF_8)) : null);
    for (String header : headers) {
      String[] parts = header.split(": ", 2);
      request.header(parts[0], parts[1]);
    }
    try (Response response = http.newCall(request.build()).execute()) {
      return new Reply(response.code(), response.body().string(), response::header);
    } catch (IOException e) {
      return Reply.NONE;
    }
  }

  /** Drops the idle connections, which may lead to a process that was killed. */
  void reconnect() {
    http.connectionPool().evictAll();
  }

  @Override
  public boolean keepsDecisions() {
    return keepsDecisions;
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
    reconnect();
  }
}
