package io.kittenfs.commands;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.MoreFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A part file is removed when nobody writes it any more. */
class PartFileTest {
  @TempDir private Path directory;

  @Test
  void onlyAbandonedOnesAreRemoved() throws IOException {
    Files.createFile(directory.resolve(".kittenfs-" + "0".repeat(36) + ".part"));
    Path other = Files.createFile(directory.resolve("dump.part"));
    try (PartFile part = new PartFile(directory, true)) {
      PartFile.removeAbandoned(directory);
      assertThat(MoreFiles.listFiles(directory)).containsExactlyInAnyOrder(other, part.path());
    }
    assertThat(MoreFiles.listFiles(directory)).containsExactly(other);
  }
}
