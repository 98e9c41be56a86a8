package io.kittenfs.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The jar that was just built starts, and stores a file. */
class FirstFileIT {
  @TempDir private Path directory;

  @Test
  void serveStoresAndReturnsIt() throws Exception {
    String file = "meow".repeat(50_000);
    try (Node server = NodeSetup.server(directory, "store").withoutArchive().start()) {
      await().until(() -> server.log().contains("KittenFS is ready"));

      assertThat(
              server
                  .send(
                      "PUT", "/kv/cat.txt", BodyPublishers.ofString(file), BodyHandlers.ofString())
                  .statusCode())
          .isEqualTo(201);
      assertThat(server.send("GET", "/kv/cat.txt").body()).isEqualTo(file);
    }
  }
}
