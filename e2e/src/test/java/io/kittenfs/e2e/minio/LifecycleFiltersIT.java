package io.kittenfs.e2e.minio;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kittenfs.http.Reply;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Lifecycle rules by tag, size and date delete what they select, and nothing else. */
@EnabledOnOs(OS.LINUX)
class LifecycleFiltersIT {
  private static final String TAG = "<Tag><Key>deleted</Key><Value>yes please</Value></Tag>";
  private static final String TAGGED = "x-amz-tagging: other=1&deleted=yes%20please";
  private static final String PAST = "<Date>2020-01-01T00:00:00Z</Date>";

  @TempDir private Path directory;

  private static String rule(String id, String filter, String expiration) {
    return "<Rule><ID>%s</ID><Status>Enabled</Status><Filter>%s</Filter><Expiration>%s</Expiration></Rule>"
        .formatted(id, filter, expiration);
  }

  @Test
  void ofPresentObjects() throws Exception {
    String rules =
        rule("tag", "<And><Prefix>blobs/</Prefix>" + TAG + "</And>", PAST)
            + rule(
                "size",
                "<And><Prefix>sized/</Prefix><ObjectSizeGreaterThan>2</ObjectSizeGreaterThan><ObjectSizeLessThan>4</ObjectSizeLessThan></And>",
                PAST)
            + rule("young", TAG, "<Days>3</Days>")
            + rule("later", "<Prefix>sized/</Prefix>", "<Date>2999-01-01T00:00:00Z</Date>")
            + rule("last", "<Prefix>end</Prefix>", PAST);
    try (ServerProcess server = ServerProcess.kittenfs(directory.resolve("data"), Map.of())) {
      SigningClient root = server.root();
      root.s3("PUT", "/box", "");
      List.of("blobs/tagged", "elsewhere")
          .forEach(key -> root.s3("PUT", "/box/" + key, "x", TAGGED));
      root.s3("PUT", "/box/blobs/other-value", "x", "x-amz-tagging: deleted=no");
      List.of("blobs/plain", "end").forEach(key -> root.s3("PUT", "/box/" + key, "x"));
      List.of("xx", "xxx", "xxxx").forEach(text -> root.s3("PUT", "/box/sized/" + text, text));

      Reply set =
          root.s3(
              "PUT",
              "/box?lifecycle",
              "<LifecycleConfiguration>" + rules + "</LifecycleConfiguration>");
      assertThat(set.status()).as(set::text).isEqualTo(200);
      await().until(() -> root.s3("HEAD", "/box/end", "").status() == 404);

      assertThat(root.basic("GET", "/kv?prefix=box/", "").json().findValuesAsText("key"))
          .containsExactly(
              "box/blobs/other-value",
              "box/blobs/plain",
              "box/elsewhere",
              "box/sized/xx",
              "box/sized/xxxx");
      assertThat(root.s3("GET", "/box?lifecycle", "").text()).contains(rules);
      assertThat(root.s3("HEAD", "/box/elsewhere", "").header("x-amz-expiration"))
          .contains("young");
      assertThat(root.s3("HEAD", "/box/blobs/plain", "").header("x-amz-expiration")).isNull();
      assertThat(root.basic("GET", "/settings:backup", "").json().path("lifecycle_rules"))
          .as("what version 1.2.0 reads")
          .isNotEmpty()
          .noneMatch(rule -> rule.path("enabled").asBoolean());
    }
  }
}
