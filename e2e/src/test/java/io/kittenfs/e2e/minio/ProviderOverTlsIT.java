package io.kittenfs.e2e.minio;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Map;
import okhttp3.tls.HandshakeCertificates;
import okhttp3.tls.HeldCertificate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The response and the log explain a certificate of the OpenID provider that is not trusted. */
@EnabledOnOs(OS.LINUX)
class ProviderOverTlsIT {
  private static final String UNTRUSTED = "Java does not trust its certificate";

  @Test
  void eachLoginGetsTheReasonAndTheLogHasIt(@TempDir Path directory) throws Exception {
    HeldCertificate certificate =
        new HeldCertificate.Builder().addSubjectAlternativeName("127.0.0.1").build();
    HttpsServer provider =
        HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    provider.setHttpsConfigurator(
        new HttpsConfigurator(
            new HandshakeCertificates.Builder().heldCertificate(certificate).build().sslContext()));
    provider.start();
    Map<String, String> variables =
        Map.of(
            "KITTEN_OIDC_ISSUER",
            "https://127.0.0.1:" + provider.getAddress().getPort(),
            "KITTEN_OIDC_CLIENT_ID",
            "store");
    try (ServerProcess server = ServerProcess.kittenfs(directory.resolve("data"), variables)) {
      assertThat(SmallProvider.signOn(server.client(), "a.b.c").text())
          .contains(UNTRUSTED, "keytool");
      await().until(() -> server.log().contains(UNTRUSTED));
    } finally {
      provider.stop(0);
    }
  }
}
