package io.kittenfs.e2e;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The clone that the tests run in. */
final class Repository {
  /** Surefire runs in the directory of the module; failsafe knows the root. */
  static final Path ROOT =
      Path.of(System.getProperty("kittenfs.root", "..")).toAbsolutePath().normalize();

  private Repository() {}

  /** Runs git in it. Skips the test if these sources are no clone. */
  static EndedProcess git(String... arguments) throws IOException, InterruptedException {
    assumeTrue(isClone(), "needs git, and the repository of these sources");
    return run(arguments);
  }

  /** In the directory of another repository, git would answer about that one. */
  private static boolean isClone() throws InterruptedException {
    try {
      return run("rev-parse", "--show-prefix").equals(new EndedProcess(0, "\n"));
    } catch (IOException e) {
      return false;
    }
  }

  private static EndedProcess run(String... arguments) throws IOException, InterruptedException {
    List<String> command = Stream.concat(Stream.of("git"), Stream.of(arguments)).toList();
    return EndedProcess.of(new ProcessBuilder(command).directory(ROOT.toFile()));
  }

  /** The Java files of the product, relative to {@link #ROOT}. */
  public static List<Path> mainSources() throws IOException, InterruptedException {
    return git("ls-files", "*/src/main/*.java", ":!examples")
        .output()
        .lines()
        .map(Path::of)
        .toList();
  }
}
