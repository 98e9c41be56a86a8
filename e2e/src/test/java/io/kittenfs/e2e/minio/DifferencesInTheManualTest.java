package io.kittenfs.e2e.minio;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** The manual has the list by which the comparisons with MinIO pass. */
class DifferencesInTheManualTest {
  @Test
  void wordForWord() throws IOException {
    assertThat(Files.readAllLines(Path.of("..", "docs", "minio-differences.md")))
        .filteredOn(line -> line.startsWith("- "))
        .containsSequence(AllowedDifferences.read().reasons());
  }

  @Test
  void eachNamesItsCases() throws IOException {
    assertThat(AllowedDifferences.read().tooWide()).isEmpty();
  }
}
