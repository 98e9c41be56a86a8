package io.kittenfs.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.model.bucket.PublicPrefixes;
import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Patterns of public keys match what a regular expression does. */
class WildcardsTest {
  private final Random random = new Random(1);

  private String text(String letters) {
    return random
        .ints(random.nextInt(7), 0, letters.length())
        .mapToObj(it -> letters.substring(it, it + 1))
        .collect(Collectors.joining());
  }

  @Test
  void forGeneratedPatterns() {
    for (int i = 0; i < 20_000; i++) {
      String pattern = text("ab/**");
      String key = text("ab/*");
      assertThat(Wildcards.match(pattern, key))
          .as("%s, %s", pattern, key)
          .isEqualTo(key.matches(pattern.replace("*", ".*")));
    }
  }

  @Test
  void earlierReleasesSeeNoPattern() throws IOException {
    PublicPrefixes open = new PublicPrefixes(List.of("a/", "b/*.jpg"), List.of());
    assertThat(WireJson.text(open))
        .isEqualTo("{\"read\":[\"a/\"],\"list\":[],\"patterns\":[\"b/*.jpg\"]}");
    assertThat(WireJson.read(WireJson.write(open), PublicPrefixes.class)).isEqualTo(open);
  }
}
