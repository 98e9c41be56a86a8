package io.kittenfs.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Lists;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Host names are read as they are meant, however they were typed or pasted. */
class AllowedHostsTest {
  @Test
  void everySpellingGivesTheSameNames() {
    for (List<String> parts :
        Lists.cartesianProduct(
            List.of("a.example", "'a.example'"),
            List.of(",", ", ", " ", ";", "\r\n"),
            List.of("", "https://", "HTTP://"),
            List.of("b-*.example"),
            List.of("", ":8443"),
            List.of("", "/", "/ui"),
            List.of("", ",", " # the proxy, and more"))) {
      String text = String.join("", parts);
      assertThat(AllowedHosts.parse(text)).as(text).containsExactly("a.example", "b-*.example");
    }
  }
}
