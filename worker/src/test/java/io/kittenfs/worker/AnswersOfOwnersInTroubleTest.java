package io.kittenfs.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.fixture.FilesBelow;
import io.kittenfs.http.RawClient;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An owner that cannot handle one request or one value is not treated as down. */
class AnswersOfOwnersInTroubleTest {
  @TempDir Path directory;
  @AutoClose private TwoWorkers workers;
  private RawClient client;

  @BeforeEach
  void start() {
    workers = new TwoWorkers(directory);
    client = workers.first.client();
  }

  /** A node that forwards a request makes its head longer. */
  @Test
  void aHeadThatIsTooLongForTheOwnerAloneIsRefused() {
    String key = TwoWorkers.keyOfSecond("!".repeat(1_000));
    String tags = "\"0123456789abcdef\", ".repeat(725) + "\"x\"";
    assertThat(client.send("GET", "/kv/" + key, "If-None-Match: " + tags).status()).isEqualTo(431);
    assertThat(client.sendText("PUT", "/kv/" + key, "x", "If-Match: " + tags).status())
        .isEqualTo(431);
  }

  @Test
  void whatIsMissingOfAFileIsADefectOfTheOwner() throws IOException {
    String path = "/kv/" + TwoWorkers.keyOfSecond(0);
    assertThat(client.sendBody("PUT", path, new byte[300_000]).status()).isEqualTo(201);
    for (Path file : FilesBelow.list(directory)) {
      if (file.toFile().length() >= 300_000 && file.toString().contains("blobs")) {
        try (FileChannel blob = FileChannel.open(file, StandardOpenOption.WRITE)) {
          blob.truncate(100);
        }
      }
    }
    assertThat(client.send("GET", path, "Range: bytes=-100").status()).isEqualTo(500);
  }
}
