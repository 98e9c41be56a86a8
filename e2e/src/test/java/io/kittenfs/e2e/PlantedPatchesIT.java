package io.kittenfs.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The patches with deliberate faults for {@code torture.sh} and {@code simulate.sh} apply to the
 * sources. When a change to the code breaks a patch, adapt the patch.
 */
class PlantedPatchesIT {
  private static final Path PATCHES = Repository.ROOT.resolve("simulation/src/test/planted");

  private static final Pattern WITH_HEAD =
      Pattern.compile(
          "(?s)Wrong: .+\nBreaks: .+\nSeen when: .+\nFound by: \\w+\n\ndiff --git a/.+");

  static List<String> patches() throws IOException {
    try (Stream<Path> files = Files.list(PATCHES)) {
      return files.map(file -> file.getFileName().toString()).sorted().toList();
    }
  }

  @ParameterizedTest
  @MethodSource("patches")
  void fitsTheSources(String patch) throws Exception {
    EndedProcess check = Repository.git("apply", "--check", PATCHES.resolve(patch).toString());

    assertThat(check).isEqualTo(new EndedProcess(0, ""));
  }

  @ParameterizedTest
  @MethodSource("patches")
  void saysWhatIsWrong(String patch) throws IOException {
    assertThat(Files.readString(PATCHES.resolve(patch))).matches(WITH_HEAD);
  }
}
