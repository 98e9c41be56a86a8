package io.kittenfs.commands.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.kittenfs.commands.Spool;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A list of 1.3.0 gives the last saved state of a key that changed during the backup. */
class OldKeyListTest {
  @Test
  void theNestedLineIsRead() throws IOException {
    String stored =
        """
        {"key":"changed","etag":"1","later":{"key":"changed","etag":"2","modified_at":"2026-01-02T03:04:05.006Z"}}
        {"key":"later","etag":"3"}
        {"key":"new","etag":"","later":{"key":"new","etag":"4"}}
        """;
    List<KeyLine> lines = new ArrayList<>();
    try (KeyList list = new KeyList("old.tar", Spool::create)) {
      list.addAll(new ByteArrayInputStream(stored.getBytes(StandardCharsets.UTF_8)));
      try (KeyList.Reader reader = list.open()) {
        reader.forEach(lines::add);
      }
    }

    assertThat(lines)
        .extracting(line -> line.key().text(), KeyLine::etag)
        .containsExactly(tuple("changed", "2"), tuple("later", "3"), tuple("new", "4"));
    assertThat(lines.getFirst().times().modified())
        .contains(Instant.parse("2026-01-02T03:04:05.006Z"));
  }
}
