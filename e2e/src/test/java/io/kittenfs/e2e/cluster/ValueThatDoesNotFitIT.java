package io.kittenfs.e2e.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.e2e.dev.DevCluster;
import io.kittenfs.e2e.dev.DevNode;
import io.kittenfs.e2e.dev.WorkerSetup;
import io.kittenfs.fixture.FilesBelow;
import io.kittenfs.http.Reply;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A value without room is a 507 on every way to its owner, after deleted values have given way. */
class ValueThatDoesNotFitIT {
  private static final int MEGABYTE = 1 << 20;
  private static final int DISK = 12 * MEGABYTE;
  private static final int TOO_LARGE = 4 * DISK;
  private static final String S3 = "Authorization: AWS4-HMAC-SHA256 Credential=any";

  @TempDir private Path directory;

  /** Only the files of large values take space on this disk. */
  private static WorkerSetup onSmallDisk(WorkerSetup worker) {
    return worker.onDisk(MEGABYTE, () -> DISK - FilesBelow.blobBytes(worker.data()));
  }

  private DevCluster withOneCopy() {
    return DevCluster.start(directory, 1, ValueThatDoesNotFitIT::onSmallDisk);
  }

  private static int put(DevNode node, String key, int megabytes) {
    return node.client().sendBody("PUT", "/kv/" + key, new byte[megabytes * MEGABYTE]).status();
  }

  @ParameterizedTest
  @CsvSource({"/kv/large, Accept: */*", "/bucket/large, " + S3})
  void isRefusedThroughEveryNode(String target, String field) {
    byte[] chunks =
        (Integer.toHexString(TOO_LARGE) + "\r\n" + "x".repeat(TOO_LARGE) + "\r\n0\r\n\r\n")
            .getBytes(StandardCharsets.US_ASCII);
    try (DevCluster cluster = withOneCopy()) {
      for (DevNode node : cluster.nodes()) {
        Reply beforeTheBody =
            node.client()
                .send("PUT", target, field, "Content-Length: " + TOO_LARGE, "Expect: 100-continue");
        Reply inTheBody =
            node.client().sendBytes("PUT", target, chunks, field, "Transfer-Encoding: chunked");

        for (Reply reply : List.of(beforeTheBody, inTheBody)) {
          assertThat(reply.status()).as(reply.text()).isEqualTo(507);
          assertThat(reply.text()).contains("nothing was stored");
        }
      }
      assertThat(put(cluster.master(), "fits", 10)).isEqualTo(201);
    }
  }

  @Test
  void deletedValuesGiveWayOnlyIfThatHelps() {
    try (DevCluster cluster = withOneCopy()) {
      DevNode node = cluster.master();
      assertThat(put(node, "monday", 7)).isEqualTo(201);
      assertThat(node.send("DELETE", "/kv/monday").status()).isEqualTo(204);

      assertThat(
              node.client()
                  .send("PUT", "/kv/huge", "Content-Length: " + DISK, "Expect: 100-continue")
                  .status())
          .isEqualTo(507);
      assertThat(node.send("GET", "/kv?deleted=true").text()).contains("monday");

      assertThat(put(node, "tuesday", 7)).isEqualTo(201);
      assertThat(node.send("GET", "/kv?deleted=true").text()).doesNotContain("monday");
    }
  }
}
