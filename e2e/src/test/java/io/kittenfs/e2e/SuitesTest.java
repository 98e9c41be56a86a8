package io.kittenfs.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Every test class runs in exactly one place: in {@code mvn verify} if its name ends in Test, and
 * otherwise in the file of {@code .ci/suites} that lists it.
 */
class SuitesTest {
  private static final Pattern HAS_TESTS =
      Pattern.compile(
          "(?m)^ *@(Test|WaitingTest|ParameterizedTest|RepeatedTest|TestFactory|FuzzTest)\\b");

  private static List<Path> suites() throws IOException {
    return entries(".ci/suites");
  }

  private static List<Path> entries(String directory) throws IOException {
    try (Stream<Path> files = Files.list(Repository.ROOT.resolve(directory))) {
      return files.toList();
    }
  }

  /** Each line of all suites, with continued lines joined. */
  private static List<String> lines() throws IOException {
    List<String> lines = new ArrayList<>();
    for (Path suite : suites()) {
      lines.addAll(Files.readString(suite).replaceAll(" *\\\\\\R *", " ").lines().toList());
    }
    return lines;
  }

  /** The words after a beginning of a line, in all suites. */
  private static List<String> wordsAfter(String beginning) throws IOException {
    return lines().stream()
        .filter(line -> line.matches(beginning + ".*"))
        .flatMap(line -> Splitter.on(' ').splitToStream(line.replaceFirst(beginning, "")))
        .toList();
  }

  /** The texts of an element in the pom of the project. */
  private static List<String> inPom(String element) throws IOException {
    return Pattern.compile("<" + element + ">(.+?)<")
        .matcher(Files.readString(Repository.ROOT.resolve("pom.xml")))
        .results()
        .map(match -> match.group(1))
        .toList();
  }

  private static List<Path> sources() throws IOException {
    List<Path> sources = new ArrayList<>();
    for (String module : inPom("module")) {
      Path tests = Repository.ROOT.resolve(module).resolve("src/test/java");
      if (Files.exists(tests)) {
        try (Stream<Path> files = Files.walk(tests)) {
          sources.addAll(files.filter(Files::isRegularFile).toList());
        }
      }
    }
    return sources;
  }

  private static String name(Path file) {
    return com.google.common.io.Files.getNameWithoutExtension(file.toString());
  }

  @Test
  void eachClassThatEndsInItIsListedOnce() throws IOException {
    List<String> listed = new ArrayList<>(wordsAfter("tests [0-9]: "));
    listed.addAll(inPom("it.test"));

    assertThat(sources().stream().map(SuitesTest::name).filter(name -> name.endsWith("IT")))
        .doesNotHaveDuplicates()
        .containsExactlyInAnyOrderElementsOf(listed);
  }

  @Test
  void eachClassWithTestsHasANameThatRuns() throws IOException {
    for (Path source : sources()) {
      String name = name(source);
      String text = Files.readString(source);
      boolean isInherited =
          Pattern.compile("(abstract class|interface) " + name + "\\b").matcher(text).find();
      if (HAS_TESTS.matcher(text).find() && !isInherited) {
        assertThat(name).matches(".+(Test|IT)");
      }
    }
  }

  @Test
  void eachTestOfTheContainersIsListedOnce() throws IOException {
    assertThat(entries("docker/tests").stream().filter(file -> file.toString().endsWith(".sh")))
        .map(SuitesTest::name)
        .containsExactlyInAnyOrderElementsOf(wordsAfter("run: docker/test.sh "));
  }

  @Test
  void noLineIsIgnored() throws IOException {
    assertThat(lines())
        .allMatch(line ->
            line.matches(
                "# .+|(paths|inputs|needs|releases|seed|alone|apart|waits|tests [1-9]|run): \\S.*"));
  }

  @Test
  void eachPathExists() throws IOException {
    assertThat(wordsAfter("(paths|inputs): "))
        .isNotEmpty()
        .allSatisfy(path -> assertThat(Repository.ROOT.resolve(path)).exists());
  }

  @Test
  void eachSuiteSaysWhatItTests() throws IOException {
    assertThat(suites()).allSatisfy(suite -> assertThat(suite).content().startsWith("# "));
  }
}
