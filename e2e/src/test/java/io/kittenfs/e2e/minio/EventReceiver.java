package io.kittenfs.e2e.minio;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpServer;
import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** A webhook on loopback, which needs a token. */
final class EventReceiver implements AutoCloseable {
  private final String name;
  private final HttpServer server;
  private final BlockingQueue<JsonNode> events = new LinkedBlockingQueue<>();
  private volatile int status = 200;

  EventReceiver(String name) throws IOException {
    this.name = name;
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          int answer =
              Objects.equals(exchange.getRequestHeaders().getFirst("Authorization"), "Bearer purr")
                  ? status
                  : 401;
          byte[] body = exchange.getRequestBody().readAllBytes();
          if (answer == 200 && body.length > 0) {
            events.add(WireJson.read(body, JsonNode.class));
          }
          exchange.sendResponseHeaders(answer, -1);
          exchange.close();
        });
    server.start();
  }

  /** Those with which MinIO finds it. */
  Map<String, String> variables() {
    return Map.of(
        "MINIO_NOTIFY_WEBHOOK_ENABLE_" + name,
        "on",
        "MINIO_NOTIFY_WEBHOOK_ENDPOINT_" + name,
        "http://127.0.0.1:" + server.getAddress().getPort() + "/?a=1,2",
        "MINIO_NOTIFY_WEBHOOK_AUTH_TOKEN_" + name,
        "purr");
  }

  void answer(int next) {
    status = next;
  }

  /** Takes events until each of these keys has had one, and returns all others. */
  List<JsonNode> until(Set<String> keys) throws InterruptedException {
    List<JsonNode> taken = new ArrayList<>();
    for (Set<String> left = new HashSet<>(keys); !left.isEmpty(); ) {
      JsonNode event = next();
      left.remove(event.path("Key").asText());
      if (!keys.contains(event.path("Key").asText())) {
        taken.add(event);
      }
    }
    return taken;
  }

  JsonNode next() throws InterruptedException {
    return Objects.requireNonNull(events.poll(1, TimeUnit.MINUTES), "no event");
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
