package io.kittenfs.s3.uploads;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.fixture.Choices;
import io.kittenfs.fixture.Seeds;
import io.kittenfs.s3.S3Server;
import io.kittenfs.text.PercentEncoding;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Unfinished uploads are listed by key, in pages. */
class UploadPagesTest {
  @RegisterExtension static final S3Server SERVER = S3Server.open();

  private static String send(String method, String target) {
    return SERVER.client().send(method, target, "Authorization: AWS any").text();
  }

  private static List<String> texts(String xml, String elements) {
    return Pattern.compile("<(?:" + elements + ")>([^<]+)<")
        .matcher(xml)
        .results()
        .map(found -> found.group(1))
        .toList();
  }

  @Test
  void eachComesOnce() {
    Stream.of("c", "a", "b/1", "a", "b/2").forEach(key -> send("POST", "/box/" + key + "?uploads"));
    List<String> listed = new ArrayList<>();
    String page = "";
    do {
      page =
          send(
              "GET",
              "/box?uploads&delimiter=/&max-uploads=1&key-marker="
                  + String.join(
                      "&upload-id-marker=", texts(page, "NextKeyMarker|NextUploadIdMarker")));
      listed.addAll(texts(page, "Key|Prefix"));
    } while (page.contains("<IsTruncated>true") && listed.size() < 9);
    assertThat(listed).containsExactly("a", "a", "b/", "c");
  }

  /** The keys have characters and lengths at which the names in the index are cut. */
  @Test
  void pagesAreTheSameWithTheIndexAndWithout() {
    Seeds.each(
        20,
        choices -> {
          String bucket = "/b" + Long.toHexString(choices.nextLong() | 1L << 60);
          List<String> keys = choices.list(1, 25, () -> "k" + text(choices));
          keys.forEach(
              key -> send("POST", bucket + "/" + PercentEncoding.encode(key) + "?uploads"));
          for (int request = 0; request < 10; request++) {
            String key = keys.get(choices.nextInt(keys.size()));
            String query =
                "%s?uploads&max-uploads=%d&prefix=%s&delimiter=%s"
                    .formatted(
                        bucket,
                        choices.between(1, 6),
                        PercentEncoding.encode(
                            choices.of(
                                "", "", key, key.substring(0, choices.between(0, key.length())))),
                        PercentEncoding.encode(choices.of("", "", "/", "/", "a", "é/", "\0")));
            String marker =
                "&key-marker=" + PercentEncoding.encode(choices.of("", key, "k" + text(choices)));
            String id = "&upload-id-marker=" + choices.of("", "8", "8".repeat(32));
            String page = send("GET", query + marker + id);
            SERVER.keys().setIndexed(false);
            String expected = send("GET", query + marker + id);
            SERVER.keys().setIndexed(true);
            assertThat(page).as(query + marker + id).contains("<IsTruncated>").isEqualTo(expected);
          }
        });
  }

  private static String text(Choices choices) {
    return choices.of("", "", "x".repeat(choices.between(975, 985)))
        + String.join(
            "", choices.list(0, 4, () -> choices.of("a", "b", "/", "é", "\0", "\1", "\2")));
  }
}
