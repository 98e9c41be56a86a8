package io.kittenfs.commands.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.app.OneMachine;
import io.kittenfs.http.Reply;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** After a restore, an S3 client gets the fields that it got before. */
class FieldsOfS3InBackupsTest {
  @Test
  void tagsEtagsAndFileNames(@TempDir Path directory) throws IOException {
    String name =
        new String(
            "inline; filename=\"Prüfung 報告.pdf\"".getBytes(UTF_8), StandardCharsets.ISO_8859_1);
    String parts = "0".repeat(32) + "-3";
    String backup = directory.resolve("backup.tar").toString();
    try (OneMachine machine = new OneMachine(directory)) {
      machine.put(
          "box/a",
          "x",
          "Content-Disposition: " + name,
          "Cache-Control: no-cache",
          "Kitten-Tags: a=b",
          "Kitten-Parts-MD5: " + parts);
      machine.put("box/plain", "x");
      assertThat(machine.run("backup", backup)).isZero();
      machine.clear();
      assertThat(machine.run("restore", backup)).isZero();
      Reply object = machine.client().send("GET", "/box/a", "Authorization: AWS any");
      assertThat(
              Stream.of("Content-Disposition", "Cache-Control", "x-amz-tagging-count", "ETag")
                  .map(object::header))
          .containsExactly(name, "no-cache", "1", '"' + parts + '"');
      assertThat(machine.client().send("GET", "/kv/box/plain").header("Kitten-Stored")).isNull();
    }
  }
}
