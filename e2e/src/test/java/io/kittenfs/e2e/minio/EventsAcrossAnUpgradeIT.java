package io.kittenfs.e2e.minio;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kittenfs.model.InternalKeys;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Events that waited under 1.2.0 arrive after the upgrade, and its rules go on. */
@EnabledOnOs(OS.LINUX)
class EventsAcrossAnUpgradeIT {
  private static final Path PREVIOUS =
      Path.of(System.getProperty("kittenfs.releases", ""), "882c5f2f", "kittenfs.jar")
          .toAbsolutePath();

  @Test
  void theBacklogArrives(@TempDir Path directory) throws Exception {
    assumeTrue(Files.exists(PREVIOUS), "1.2.0 is not built");
    Path data = directory.resolve("data");
    try (EventReceiver receiver = new EventReceiver("A")) {
      receiver.answer(503);
      try (ServerProcess old = ServerProcess.kittenfs(PREVIOUS, data, receiver.variables())) {
        old.run(
            directory,
            "mc",
            """
            mc alias set s $URL "$AWS_ACCESS_KEY_ID" "$AWS_SECRET_ACCESS_KEY"
            mc mb s/inbox
            echo | mc pipe s/inbox/deleted
            mc event add s/inbox arn:minio:sqs::A:webhook --event put,delete
            echo | mc pipe s/inbox/stored
            mc rm s/inbox/deleted
            """);
      }
      try (ServerProcess server = ServerProcess.kittenfs(data, receiver.variables())) {
        server.root().s3("PUT", "/inbox/meanwhile", "");
        receiver.answer(200);
        assertThat(receiver.until(Set.of("inbox/stored", "inbox/deleted", "inbox/meanwhile")))
            .isEmpty();
        await()
            .until(
                () ->
                    server
                        .root()
                        .basic("GET", "/kv?prefix=" + InternalKeys.EVENT_NOTES, "")
                        .json()
                        .path("keys")
                        .isEmpty());

        server.root().s3("PUT", "/inbox/copy", "", "x-amz-copy-source: /inbox/stored");
        server.root().s3("PUT", "/inbox/end", "");

        assertThat(receiver.until(Set.of("inbox/end")))
            .filteredOn(event -> !event.path("Key").asText().equals("inbox/meanwhile"))
            .map(event -> event.path("EventName").asText())
            .containsExactly("s3:ObjectCreated:Copy");
        assertThat(server.root().basic("GET", "/problems", "").json()).isEmpty();
      }
    }
  }
}
