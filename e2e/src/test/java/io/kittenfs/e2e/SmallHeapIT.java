package io.kittenfs.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.collect.Lists;
import io.kittenfs.simulation.clients.Bytes;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A worker with a small heap stores and returns much larger values, and serves many clients. */
class SmallHeapIT {
  private static final long SIZE = 300L << 20;
  private static final int CONNECTIONS = 1_500;

  @TempDir private Path directory;

  @Test
  void aValueLargerThanTheHeapComesBackAsItWas() throws Exception {
    try (Node worker = NodeSetup.worker(directory, "worker").options("-Xmx128m").start()) {
      assertThat(worker.send("POST", "/worker/0").statusCode()).isEqualTo(200);
      HttpResponse<String> stored =
          worker.send(
              "PUT",
              "/put/large",
              BodyPublishers.ofInputStream(() -> Bytes.stream(7, SIZE)),
              BodyHandlers.ofString());
      assertThat(stored.statusCode()).as(stored.body()).isEqualTo(201);

      HttpResponse<InputStream> found = worker.stream("large");
      assertThat(found.headers().firstValueAsLong("Content-Length")).hasValue(SIZE);
      try (InputStream actual = found.body();
          InputStream expected = Bytes.stream(7, SIZE)) {
        assertThat(firstDifference(actual, expected)).as("first byte that differs").isEqualTo(-1);
      }
    }
  }

  /** The values together are larger than the heaps. */
  @Test
  void manyS3ClientsCanUploadAtOnce() throws Exception {
    int size = 10 << 20;
    HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    try (Node master = NodeSetup.master(directory, "master").options("-Xmx64m").start();
        Node worker =
            NodeSetup.worker(directory, "worker")
                .flags("--master", master.url(""), "--fsync", "off")
                .options("-Xmx128m")
                .start()) {
      worker.awaitIndex();
      await().until(() -> master.send("GET", "/ready").statusCode() == 200);
      List<Future<HttpResponse<String>>> uploads = new ArrayList<>();
      for (int i = 0; i < 16; i++) {
        int seed = i;
        HttpRequest upload =
            HttpRequest.newBuilder(URI.create(master.url("/heavy/" + i)))
                .header("Authorization", "AWS4-HMAC-SHA256 Credential=any")
                .PUT(
                    BodyPublishers.fromPublisher(
                        BodyPublishers.ofInputStream(() -> Bytes.stream(seed, size)), size))
                .build();
        uploads.add(http.sendAsync(upload, BodyHandlers.ofString()));
      }
      for (Future<HttpResponse<String>> upload : uploads) {
        assertThat(upload.get().statusCode()).as(upload.get().body()).isEqualTo(200);
      }
      assertThat(
              master
                  .send("GET", "/kv/heavy/3", BodyPublishers.noBody(), BodyHandlers.ofByteArray())
                  .body())
          .isEqualTo(Bytes.of(3, size));
    }
  }

  @Test
  void usualClientsKeepTheirConnections() throws Exception {
    List<Socket> clients = new ArrayList<>();
    try (Node worker = NodeSetup.worker(directory, "worker").options("-Xmx128m").start()) {
      URI url = URI.create(worker.url("/health"));
      String head =
          "GET /health HTTP/1.1\r\nHost: localhost\r\nUser-Agent: any/1\r\nAccept: */*\r\n\r\n";
      byte[] request = head.getBytes(StandardCharsets.US_ASCII);
      for (int i = 0; i < CONNECTIONS; i++) {
        clients.add(new Socket(url.getHost(), url.getPort()));
      }
      for (int round = 0; round < 3; round++) {
        // Not one by one: on a busy machine, a round would outlast the worker's idle timeout.
        for (List<Socket> batch : Lists.partition(clients, 50)) {
          for (Socket client : batch) {
            client.getOutputStream().write(request);
          }
          for (Socket client : batch) {
            assertThat(answer(client.getInputStream())).isEqualTo("HTTP/1.1 200 OK");
          }
        }
      }
    } finally {
      for (Socket client : clients) {
        client.close();
      }
    }
  }

  /** The first line of a response, which arrives in one piece. */
  private static String answer(InputStream from) throws IOException {
    byte[] all = new byte[4096];
    int read = from.read(all);
    return new String(all, 0, Math.max(read, 0), StandardCharsets.US_ASCII)
        .lines()
        .findFirst()
        .orElse("");
  }

  private static long firstDifference(InputStream actual, InputStream expected) throws Exception {
    byte[] mine = new byte[1 << 16];
    long position = 0;
    while (true) {
      byte[] theirs = expected.readNBytes(mine.length);
      int read = actual.readNBytes(mine, 0, mine.length);
      int mismatch = java.util.Arrays.mismatch(mine, 0, read, theirs, 0, theirs.length);
      if (mismatch >= 0) {
        return position + mismatch;
      }
      if (read == 0) {
        return -1;
      }
      position += read;
    }
  }
}
