package io.kittenfs.app;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.kittenfs.model.PartKey;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import okhttp3.Credentials;
import okhttp3.Request;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code kittenfs watch} prints and posts. */
class WatchTest {
  @AutoClose private static OneMachine cluster;
  private final CommandRun command = new CommandRun(cluster);

  @BeforeAll
  static void start(@TempDir Path data) throws IOException {
    cluster = new OneMachine(data);
    List.of("a", "b", PartKey.PREFIX + "a".repeat(32) + "/00001-7")
        .forEach(key -> cluster.put(key, "x"));
  }

  /** A cursor that the node refuses ends the command. */
  @BeforeEach
  void endWhereItWouldWait() {
    command.network =
        chain -> {
          Request request = chain.request();
          return chain.proceed(
              "0ms".equals(request.url().queryParameter("wait"))
                  ? request
                  : request
                      .newBuilder()
                      .url(request.url().newBuilder().setQueryParameter("since", "end").build())
                      .build());
        };
  }

  @Test
  void thePartsOfUploadsAreLeftOutUnlessTheyAreAskedFor() {
    command.run("watch", "--all", "kv:");
    assertThat(command.out.lines()).containsExactlyInAnyOrder("stored   kv:a", "stored   kv:b");
    command.run("watch", "--all", "kv:" + PartKey.PREFIX);
    assertThat(command.out).contains("00001-7");
  }

  @Test
  void aReceiverCanSkipAChangeAndAskForAPause(@TempDir Path directory) throws IOException {
    Iterator<Integer> statuses = List.of(422, 429, 204).iterator();
    List<String> credentials = new CopyOnWriteArrayList<>();
    HttpServer receiver =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    receiver.createContext(
        "/",
        exchange -> {
          credentials.add(exchange.getRequestHeaders().getFirst("Authorization"));
          exchange.getResponseHeaders().add("Retry-After", "60");
          exchange.sendResponseHeaders(statuses.hasNext() ? statuses.next() : 204, -1);
          exchange.close();
        });
    receiver.start();
    try {
      String url = "http://token@localhost:" + receiver.getAddress().getPort();
      command.run("watch", "--all", "--post", url, "--cursor", directory.resolve("cursor"), "kv:");
    } finally {
      receiver.stop(0);
    }
    assertThat(command.messages).contains("status 422. It is skipped.");
    assertThat(command.pauses).containsExactly(Duration.ofMinutes(1));
    assertThat(credentials).hasSize(3).containsOnly(Credentials.basic("token", ""));
  }
}
