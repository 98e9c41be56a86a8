package io.kittenfs.app.serve;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.access.http.GuardedRoutes;
import io.kittenfs.app.TestServer;
import io.kittenfs.http.RawClient;
import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The console's uploads in parts allow a token no more than a PUT does. */
class RightsOfConsoleUploadsTest {
  @AutoClose private static TestServer server;
  private static RawClient client;

  @BeforeAll
  static void start(@TempDir Path data) throws IOException {
    server = new TestServer(data, 0, TestServer.GUARDED);
    client = server.master();
  }

  private static String token(String right, String prefix) {
    String wanted =
        WireJson.text(Map.of("name", "any", "rights", List.of(right), "prefixes", List.of(prefix)));
    return GuardedRoutes.bearer(
        client
            .sendText("POST", "/tokens", wanted, GuardedRoutes.bearer(GuardedRoutes.SECRET))
            .json()
            .path("token")
            .asText());
  }

  @ParameterizedTest
  @CsvSource({
    "read, inbox/, inbox/a, 403",
    "write, other/, inbox/a, 403",
    "write, other/, other/a, 404",
    "safe_write, inbox/, inbox/a, 403",
    "write, .s3/, .s3/a, 400"
  })
  void anUploadOfAnotherTokenStaysAsItIs(String right, String prefix, String key, int status) {
    String owner = token("safe_write", "inbox/");
    String id =
        client
            .send("POST", "/ui/uploads?key=inbox/a", owner)
            .text()
            .replaceAll("(?s).*<UploadId>|</UploadId>.*", "");
    String upload = "/ui/uploads?uploadId=" + id + "&key=";
    String other = token(right, prefix);
    assertThat(client.sendText("PUT", upload + key + "&partNumber=1", "x", other).status())
        .isEqualTo(status);
    assertThat(client.send("DELETE", upload + key, other).status()).isEqualTo(status);
    assertThat(client.send("DELETE", upload + "inbox/a", owner).status()).isEqualTo(204);
  }

  @ParameterizedTest
  @ValueSource(strings = {"X-Amz-Copy-Source: private/a", "x-amz-object-lock-legal-hold: ON"})
  void furtherFeaturesOfS3AreRefused(String header) {
    assertThat(
            client
                .send("POST", "/ui/uploads?key=inbox/a", token("write", "inbox/"), header)
                .status())
        .isEqualTo(400);
  }
}
