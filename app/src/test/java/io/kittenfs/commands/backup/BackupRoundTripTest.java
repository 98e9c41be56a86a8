package io.kittenfs.commands.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.hash.Hashing;
import io.kittenfs.app.OneMachine;
import io.kittenfs.fixture.Choices;
import io.kittenfs.fixture.Seeds;
import io.kittenfs.http.Reply;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whatever a cluster holds is equal in another one after a full and an incremental backup. */
class BackupRoundTripTest {
  private static final String S3 = "Authorization: AWS4-HMAC-SHA256 Credential=any";

  @TempDir private static Path directory;
  @AutoClose private static OneMachine source;
  @AutoClose private static OneMachine target;

  @BeforeAll
  static void start() throws IOException {
    source = new OneMachine(directory.resolve("source"));
    target = new OneMachine(directory.resolve("target"));
  }

  private static String key(Choices choices) {
    return String.join(
        "",
        choices.list(
            1,
            5,
            () ->
                choices.of(
                    "/",
                    "\0",
                    "..",
                    "a",
                    "\n",
                    " ",
                    "\\",
                    "%",
                    "+",
                    Section.PRESENT.keyListEntryName(),
                    choices.text(1, 40))));
  }

  private static String url(String key) {
    return "/kv?key=" + OneMachine.encoded(key);
  }

  private static void write(Choices choices, String key) {
    byte[] value =
        choices.of(
            choices.bytes(choices.of(0, 1, 512, 5_000, 70_000, 1_100_000)),
            "value=a+b".getBytes(StandardCharsets.UTF_8));
    List<String> fields = new ArrayList<>();
    fields.add(
        "Content-Type: "
            + choices.of(
                "multipart/form-data",
                "application/x-www-form-urlencoded",
                "Text/HTML;x",
                "no type"));
    Stream.of(
            "Content-Encoding: gzip",
            "Content-Language: no-cache",
            "Content-Disposition: inline; filename=\"a\tb\"",
            "Cache-Control: max-age=5",
            "Kitten-Metadata: no-cache",
            "x-amz-meta-owner: me",
            "Kitten-MD5: wanted")
        .filter(field -> choices.nextInt(3) == 0)
        .forEach(fields::add);
    boolean isS3 = key.startsWith("bucket/");
    fields.add(isS3 ? S3 : "Kitten-Body: raw");
    String url =
        isS3
            ? "/" + OneMachine.encoded(key).replace("%2F", "/")
            : url(key) + choices.of("", "&ttl=1h", "&ttl=3650d");
    Reply stored = source.client().sendBody("PUT", url, value, fields.toArray(String[]::new));
    assertThat(stored.status()).as(stored.text()).isBetween(200, 201);
  }

  private static void change(Choices choices, String key) {
    switch (choices.nextInt(5)) {
      case 0 -> write(choices, key);
      case 1 -> source.client().send("DELETE", url(key));
      case 2 -> source.client().send("PATCH", url(key) + choices.of("&ttl=0", "&ttl=2h"));
      case 3 -> write(choices, key(choices));
      default -> {}
    }
  }

  /** All that lists and reads show of each key, but for its ETag. */
  private static Map<String, List<Object>> contents(OneMachine cluster) {
    Map<String, List<Object>> contents = new TreeMap<>();
    for (JsonNode entry : cluster.client().send("GET", "/kv?limit=1000").json().path("keys")) {
      String key = entry.path("key").asText();
      Reply value = cluster.client().send("GET", url(key));
      Map<String, List<String>> fields = new TreeMap<>(value.headers());
      fields.keySet().removeAll(Set.of("date", "etag"));
      ((ObjectNode) entry).remove("etag");
      contents.put(key, List.of(entry, fields, Hashing.sha256().hashBytes(value.body())));
    }
    return contents;
  }

  @Test
  void withRandomKeysValuesFieldsAndTimes() {
    Seeds.each(
        2,
        choices -> {
          source.clear();
          target.clear();
          Path backups = Files.createTempDirectory(directory, "backups");
          String full = backups.resolve("full.tar").toString();
          String later = backups.resolve("later.tar").toString();
          List<String> keys =
              choices.list(
                  40,
                  40,
                  () ->
                      choices.of(key(choices), key(choices), "bucket/é +" + choices.nextInt(100)));
          keys.forEach(key -> write(choices, key));
          assertThat(source.run("backup", full)).as(source::messages).isZero();
          keys.forEach(key -> change(choices, key));
          assertThat(source.run("backup", "--since", full, later)).as(source::messages).isZero();

          assertThat(target.run("restore", full, later)).as(target::messages).isZero();

          assertThat(contents(target)).isNotEmpty().containsExactlyEntriesOf(contents(source));
          assertThat(target.run("restore", full, later)).isZero();
          assertThat(target.messages()).startsWith("0 objects restored");
        });
  }
}
