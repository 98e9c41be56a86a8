package io.kittenfs.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A data directory is closed to others, and stays open to a group that an operator chose. */
@DisabledOnOs(OS.WINDOWS)
class PrivateDirectoryTest {
  @TempDir private Path directory;

  private int restricted(int mode) throws IOException {
    Files.setAttribute(directory, "unix:mode", mode);
    PrivateDirectory.restrict(directory);
    assertThat(directory).isEmptyDirectory();
    return (int) Files.getAttribute(directory, "unix:mode") & 07777;
  }

  @Test
  void noModeLeavesOthersAnythingOrGivesMore() throws IOException {
    for (int mode = 0700; mode <= 0777; mode++) {
      int after = restricted(mode);

      assertThat(after & 0707).as("%o", mode).isEqualTo(0700);
      assertThat(after & ~mode).as("%o", mode).isZero();
      if ((mode & 07) == 0) {
        assertThat(after).isEqualTo(mode);
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"755, 700", "750, 750", "775, 770", "2755, 2750", "777, 700"})
  void theGroupKeepsWhatDoesNotComeFromTheUmask(String before, String after) throws IOException {
    assertThat(Integer.toOctalString(restricted(Integer.parseInt(before, 8)))).isEqualTo(after);
  }

  @Test
  void aChosenGroupKeepsItsAccess() throws IOException {
    assumeTrue(System.getProperty("user.name").equals("root"), "needs root, to choose any group");
    Files.setAttribute(directory, "unix:gid", 4242);

    assertThat(restricted(0755)).isEqualTo(0750);
  }
}
