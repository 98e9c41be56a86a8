package io.kittenfs.e2e;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReadmeSpeedTest {
  @Test
  void everyRowIsOneOfTheMeasuredTable() throws IOException {
    List<String> measured = Files.readAllLines(Path.of("../docs/performance.md"));
    List<String> repeated =
        Files.readAllLines(Path.of("../README.md")).stream()
            .dropWhile(line -> !line.equals("## Speed"))
            .dropWhile(line -> !line.startsWith("|"))
            .takeWhile(line -> line.startsWith("|"))
            .toList();

    assertTrue(repeated.size() > 2, "the README has no rows under Speed");
    for (String row : repeated) {
      assertTrue(measured.contains(row), "docs/performance.md lacks " + row);
    }
  }
}
