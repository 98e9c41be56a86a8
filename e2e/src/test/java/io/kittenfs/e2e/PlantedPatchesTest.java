package io.kittenfs.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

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
class PlantedPatchesTest {
  /** Surefire runs in the directory of the module; failsafe knows the root. */
  private static final Path ROOT =
      Path.of(System.getProperty("kittenfs.root", "..")).toAbsolutePath().normalize();

  private static final Path PATCHES = ROOT.resolve("simulation/src/test/planted");

  private static final Pattern WITH_HEAD =
      Pattern.compile("(?s)Wrong: .+\nBreaks: .+\nSeen when: .+\n\ndiff --git a/.+");

  static List<String> patches() throws IOException {
    try (Stream<Path> files = Files.list(PATCHES)) {
      return files.map(file -> file.getFileName().toString()).sorted().toList();
    }
  }

  @ParameterizedTest
  @MethodSource("patches")
  void fitsTheSources(String patch) throws Exception {
    assumeTrue(isRepository(), "needs git, and the repository of these sources");

    EndedProcess check = git("apply", "--check", PATCHES.resolve(patch).toString());

    assertThat(check).isEqualTo(new EndedProcess(0, ""));
  }

  @ParameterizedTest
  @MethodSource("patches")
  void saysWhatIsWrong(String patch) throws IOException {
    assertThat(Files.readString(PATCHES.resolve(patch))).matches(WITH_HEAD);
  }

  /** In the directory of another repository, git would skip the patch without an error. */
  private static boolean isRepository() throws InterruptedException {
    try {
      return git("rev-parse", "--show-prefix").equals(new EndedProcess(0, "\n"));
    } catch (IOException e) {
      return false;
    }
  }

  private static EndedProcess git(String... arguments) throws IOException, InterruptedException {
    List<String> command = Stream.concat(Stream.of("git"), Stream.of(arguments)).toList();
    return EndedProcess.of(new ProcessBuilder(command).directory(ROOT.toFile()));
  }
}
