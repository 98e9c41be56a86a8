package io.kittenfs.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.http.Reply;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The console loads quickly over slow connections. Only the overview needs the library for charts.
 */
class ConsoleFilesTest {
  private static final int MAX_BYTES = 340_000;

  /** The path of another file in an attribute, or in an import. */
  private static final Pattern LINK = Pattern.compile("[\"']\\./([a-z]+\\.[a-z]+)[\"']");

  @TempDir private Path data;

  @Test
  void allTogetherAreSmall() {
    try (MasterFixture master = new MasterFixture(data)) {
      int bytes = 0;
      Set<String> loaded = new HashSet<>();
      Queue<String> waiting = new ArrayDeque<>(List.of("index.html"));
      while (!waiting.isEmpty()) {
        String name = waiting.remove();
        if (loaded.add(name)) {
          Reply file = master.client().send("GET", "/ui/" + name);
          assertThat(file.status()).as(name).isEqualTo(200);
          bytes += name.equals("uplot.js") ? 0 : file.body().length;
          LINK.matcher(file.text()).results().map(link -> link.group(1)).forEach(waiting::add);
        }
      }
      assertThat(loaded).contains("console.js", "upload.js", "console.css", "kitten.svg");
      assertThat(bytes).isLessThan(MAX_BYTES);
    }
  }
}
