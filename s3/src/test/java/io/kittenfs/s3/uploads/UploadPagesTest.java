package io.kittenfs.s3.uploads;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.s3.S3Server;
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
}
