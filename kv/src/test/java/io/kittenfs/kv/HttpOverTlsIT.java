package io.kittenfs.kv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kittenfs.fixture.GenerousWaits;
import io.kittenfs.fixture.TestAuthority;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.Json;
import io.kittenfs.http.RawClient;
import io.kittenfs.tls.TlsFiles;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpClient.Version;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import okhttp3.MediaType;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.RequestBody;
import okhttp3.Response;
import okhttp3.tls.HandshakeCertificates;
import okio.BufferedSink;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node with a certificate serves HTTP/1.1, also to clients that prefer HTTP/2. */
class HttpOverTlsIT {
  private static final int SEVERAL_MB = 5_000_000;

  @TempDir private Path directory;
  private final TestAuthority authority = new TestAuthority();
  private final HandshakeCertificates trusting = authority.trusting();
  private final CountDownLatch begun = new CountDownLatch(1);
  private final CountDownLatch mayEnd = new CountDownLatch(1);
  private TestNode node;

  @BeforeEach
  void start() {
    TlsFiles.Identity identity =
        authority.issue(directory.resolve("tls"), "127.0.0.1", "localhost", "foreign.example");
    node =
        TestNode.start(
            directory,
            new TlsFiles(Optional.of(identity), Optional.empty()),
            routes -> routes.putKey("/echo", (exchange, key) -> echo(exchange)));
  }

  private void echo(Exchange exchange) throws IOException {
    begun.countDown();
    byte[] body = exchange.body().readAllBytes();
    Json.write(exchange, 200, new String(body, StandardCharsets.UTF_8));
  }

  private static void await(CountDownLatch latch) {
    try {
      assertThat(latch.await(GenerousWaits.TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private HttpClient client() {
    return HttpClient.newBuilder()
        .sslContext(trusting.sslContext())
        .version(Version.HTTP_2)
        .build();
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create(node.service().url() + path));
  }

  private static byte[] value(int size) {
    byte[] value = new byte[size];
    new Random(size).nextBytes(value);
    return value;
  }

  @Test
  void valuesOfAnySizeGoInAndOut() throws Exception {
    HttpClient client = client();
    for (int size : new int[] {0, 1, 70_000, SEVERAL_MB}) {
      byte[] value = value(size);
      HttpResponse<String> stored =
          client.send(
              request("/put/a/" + size).PUT(BodyPublishers.ofByteArray(value)).build(),
              BodyHandlers.ofString());
      assertThat(stored.version()).isEqualTo(Version.HTTP_1_1);
      assertThat(stored.statusCode()).as(stored.body()).isEqualTo(201);
      HttpResponse<byte[]> read =
          client.send(request("/get/a/" + size).build(), BodyHandlers.ofByteArray());
      assertThat(read.version()).isEqualTo(Version.HTTP_1_1);
      assertThat(read.body()).isEqualTo(value);
    }
  }

  @Test
  void aBodyMayComeWithoutItsLength() throws Exception {
    HttpClient client = client();
    for (int size : new int[] {1, 70_000}) {
      byte[] value = value(size);
      BodyPublisher stream = BodyPublishers.ofInputStream(() -> new ByteArrayInputStream(value));
      client.send(request("/put/stream").PUT(stream).build(), BodyHandlers.discarding());
      assertThat(client.send(request("/get/stream").build(), BodyHandlers.ofByteArray()).body())
          .isEqualTo(value);
    }
  }

  @Test
  void aForeignHostIsRefused() throws IOException {
    OkHttpClient client = okHttp();
    assertThat(statusOf(client, "localhost")).isEqualTo(404);
    assertThat(statusOf(client, "foreign.example")).isEqualTo(403);
  }

  /** Any host name leads here, as with a page that uses DNS rebinding. */
  private OkHttpClient okHttp() {
    return new OkHttpClient.Builder()
        .dns(name -> List.of(InetAddress.getLoopbackAddress()))
        .sslSocketFactory(trusting.sslSocketFactory(), trusting.trustManager())
        .readTimeout(GenerousWaits.TIMEOUT)
        .build();
  }

  /** Sends half of a body, and the rest on request. */
  private String putSlowly(OkHttpClient client) {
    RequestBody body =
        new RequestBody() {
          @Override
          public MediaType contentType() {
            return null;
          }

          @Override
          public void writeTo(BufferedSink sink) throws IOException {
            sink.writeUtf8("kit").flush();
            await(mayEnd);
            sink.writeUtf8("ty");
          }
        };
    Request request =
        new Request.Builder().url(node.service().url() + "/echo/any").put(body).build();
    try (Response answer = client.newCall(request).execute()) {
      return answer.body().string();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private int statusOf(OkHttpClient client, String host) throws IOException {
    String url = "https://" + host + ":" + node.service().port() + "/get/nothing";
    try (Response answer = client.newCall(new Request.Builder().url(url).build()).execute()) {
      return answer.code();
    }
  }

  @Test
  void requestsInFlightFinishWhenItStops() throws Exception {
    // On two cores, the common pool has only one thread.
    Executor ownThread = task -> new Thread(task).start();
    CompletableFuture<String> slow =
        CompletableFuture.supplyAsync(() -> putSlowly(okHttp()), ownThread);
    await(begun);
    try (Socket idle = connect()) {
      CompletableFuture<Void> stopped =
          CompletableFuture.runAsync(node.service()::close, ownThread);
      idle.getInputStream().readAllBytes(); // until the service closes the connection
      mayEnd.countDown();
      assertThat(slow.join()).isEqualTo("\"kitty\"\n");
      stopped.join();
    }
  }

  /** A connection over which a request went. */
  private Socket connect() throws IOException {
    Socket socket = trusting.sslSocketFactory().createSocket("127.0.0.1", node.service().port());
    socket
        .getOutputStream()
        .write("GET /none HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(StandardCharsets.UTF_8));
    assertThat(socket.getInputStream().read()).isEqualTo('H');
    return socket;
  }

  @Test
  void whoeverSpeaksInClearGetsNoAnswer() {
    RawClient clear = node.client();
    assertThatThrownBy(() -> clear.send("GET", "/get/a")).hasRootCauseInstanceOf(IOException.class);
  }
}
