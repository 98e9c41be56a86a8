package io.kittenfs.e2e.minio;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import okhttp3.tls.HandshakeCertificates;
import okhttp3.tls.HeldCertificate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The problems name a receiver's certificate that is not trusted, or that ends soon. */
@EnabledOnOs(OS.LINUX)
class WebhookOverTlsIT {
  private static final String RULE =
      "<NotificationConfiguration><QueueConfiguration><Queue>arn:minio:sqs::A:webhook</Queue>"
          + "<Event>s3:ObjectCreated:*</Event></QueueConfiguration></NotificationConfiguration>";

  private final HeldCertificate certificate =
      new HeldCertificate.Builder()
          .commonName("receiver")
          .addSubjectAlternativeName("127.0.0.1")
          .validityInterval(0, Instant.now().plus(Duration.ofDays(3)).toEpochMilli())
          .build();

  @TempDir private Path directory;

  @Test
  void firstItsAuthorityAndThenItsEnd() throws Exception {
    HttpsServer receiver =
        HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    receiver.setHttpsConfigurator(
        new HttpsConfigurator(
            new HandshakeCertificates.Builder().heldCertificate(certificate).build().sslContext()));
    receiver.createContext(
        "/",
        exchange -> {
          exchange.sendResponseHeaders(204, -1);
          exchange.close();
        });
    receiver.start();
    Map<String, String> variables = new HashMap<>();
    variables.put("KITTEN_WEBHOOK", "A=https://127.0.0.1:" + receiver.getAddress().getPort());
    try {
      try (ServerProcess server = ServerProcess.kittenfs(directory.resolve("data"), variables)) {
        server.root().s3("PUT", "/inbox", "");
        server.root().s3("PUT", "/inbox?notification", RULE);
        server.root().s3("PUT", "/inbox/a", "");
        await().until(() -> problems(server).contains("Java does not trust its certificate"));
      }
      variables.put(
          "_JAVA_OPTIONS",
          "-Djavax.net.ssl.trustStorePassword=password -Djavax.net.ssl.trustStore=" + trustStore());
      try (ServerProcess server = ServerProcess.kittenfs(directory.resolve("data"), variables)) {
        await().until(() -> problems(server).contains("CN=receiver of the webhook A ends at"));
        assertThat(problems(server)).doesNotContain("events-stuck");
      }
    } finally {
      receiver.stop(0);
    }
  }

  private static String problems(ServerProcess server) throws Exception {
    return server.root().basic("GET", "/problems", "").json().toString();
  }

  private Path trustStore() throws Exception {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    store.setCertificateEntry("receiver", certificate.certificate());
    Path file = directory.resolve("trusted.p12");
    try (OutputStream out = Files.newOutputStream(file)) {
      store.store(out, "password".toCharArray());
    }
    return file;
  }
}
