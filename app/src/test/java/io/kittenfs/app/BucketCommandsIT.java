package io.kittenfs.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code kittenfs bucket} manages buckets, whose settings outlive a master and are in backups. */
class BucketCommandsIT {
  private static final String S3 = "Authorization: AWS4-HMAC-SHA256 Credential=any";

  @Test
  void aBucketIsFilledWatchedAndDeleted(@TempDir Path data) throws IOException {
    try (OneMachine machine = new OneMachine(data)) {
      assertThat(machine.run("bucket", "create", "photos", "--quota", "1kB")).isZero();
      assertThat(machine.run("bucket", "create", "photos")).isEqualTo(1);
      assertThat(machine.run("bucket", "set", "fotos", "--quota", "1kB")).isEqualTo(3);
      assertThat(machine.run("public", "kv:photos/")).isZero();
      machine.put("photos/cat", "x".repeat(899));
      machine.put("logs/today", "purr");
      assertThat(machine.run("status", "--check")).isZero();
      machine.put("photos/dog", "x");

      assertThat(machine.run("bucket", "ls")).isZero();
      assertThat(machine.out().replaceAll(" +", " ").lines())
          .containsExactly(
              "bucket objects size quota", "logs 1 4 B none", "photos 2 900 B 1.0 kB (90 % used)");
      await()
          .untilAsserted(() -> {
            assertThat(machine.run("status", "--check")).isEqualTo(1);
            assertThat(machine.out())
                .contains("The bucket photos has 900 of the 1,000 bytes of its quota.");
            assertThat(machine.client().send("GET", "/metrics").text())
                .contains(
                    "kittenfs_bucket_bytes{bucket=\"photos\"} 900",
                    "kittenfs_bucket_quota_bytes{bucket=\"photos\"} 1000");
          });

      assertThat(machine.run("bucket", "rm", "photos")).isEqualTo(1);
      assertThat(machine.run("rm", "--yes", "kv:photos/")).isZero();
      assertThat(machine.run("bucket", "rm", "kv:photos/")).isZero();
      assertThat(machine.run("bucket", "info", "photos")).isEqualTo(3);
      assertThat(machine.run("bucket", "create", "photos")).isZero();
      machine.put("photos/cat", "x".repeat(2_000));
      assertThat(machine.client().send("GET", "/photos/cat").status())
          .as("without being public")
          .isEqualTo(404);
    }
  }

  private static String info(OneMachine machine) {
    assertThat(machine.run("bucket", "info", "photos")).as(machine::messages).isZero();
    return machine.out().replaceFirst("created .*\\R", "");
  }

  @Test
  void settingsOutliveTheMastersDiskAndABucketAboveItsQuotaIsRestored(@TempDir Path data)
      throws IOException {
    String backup = data.resolve("backup.tar").toString();
    String before;
    try (OneMachine machine = new OneMachine(data.resolve("first"))) {
      machine.put("photos/cat", "x".repeat(2_000));
      assertThat(machine.run("bucket", "set", "photos", "--quota", "1kB", "--quota-objects", "5"))
          .isZero();
      machine
          .client()
          .sendText(
              "PUT",
              "/photos?tagging",
              "<Tagging><TagSet><Tag><Key>a</Key><Value>b</Value></Tag></TagSet></Tagging>",
              S3);
      before = info(machine);
      assertThat(before).contains("1.0 kB (200 % used), 5 objects (20 % used)", "a=b");
    }
    MoreFiles.deleteRecursively(data.resolve("first/master"), RecursiveDeleteOption.ALLOW_INSECURE);
    try (OneMachine machine = new OneMachine(data.resolve("first"))) {
      assertThat(info(machine)).isEqualTo(before);
      assertThat(machine.run("backup", backup)).isZero();
    }
    try (OneMachine machine = new OneMachine(data.resolve("second"))) {
      assertThat(machine.run("restore", backup)).as(machine::messages).isZero();
      // Without versions, its history begins with the new store.
      assertThat(info(machine).replaceAll("history.*", ""))
          .isEqualTo(before.replaceAll("history.*", ""));
      assertThat(machine.client().sendText("PUT", "/kv/photos/dog", "x").status()).isEqualTo(507);
    }
  }

  @Test
  void aQuotaShowsTheFullerOfBytesAndOverhead(@TempDir Path store) throws IOException {
    try (OneMachine machine = new OneMachine(store)) {
      assertThat(machine.run("bucket", "create", "tiny", "--quota", "1MB")).isZero();
      for (int i = 0; i < 50; i++) {
        machine.put("tiny/" + "k".repeat(900) + i, "ten bytes.");
      }

      assertThat(machine.run("bucket", "ls")).isZero();
      assertThat(machine.out()).contains("500 B", "1.0 MB (10 % used)");
      assertThat(machine.run("bucket", "info", "tiny")).isZero();
      assertThat(machine.out()).contains("1.0 MB (10 % used)");
    }
  }
}
