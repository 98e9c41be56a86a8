package io.kittenfs.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Ascii;
import com.google.common.io.MoreFiles;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The manual's links lead somewhere, its commands are tested, and its Java is that of the tested
 * example.
 */
class ManualTest {
  private static final Path ROOT = Path.of("..");

  /** The pages whose commands {@code docker/test.sh} or the gate runs. */
  private static final Set<String> TESTED_ELSEWHERE = Set.of("docker", "simulation");

  private static List<Path> pages() throws IOException {
    try (Stream<Path> docs = Files.walk(ROOT.resolve("docs"))) {
      return Stream.concat(
              Stream.of("README.md", "CONTRIBUTING.md", "CHANGELOG.md", "SECURITY.md")
                  .map(ROOT::resolve),
              docs.filter(file -> file.toString().endsWith(".md")))
          .toList();
    }
  }

  private static List<String> find(String pattern, Path page) throws IOException {
    return Pattern.compile(pattern)
        .matcher(Files.readString(page))
        .results()
        .map(found -> found.group(1))
        .toList();
  }

  @ParameterizedTest
  @MethodSource("pages")
  void linksLeadToFilesAndHeadings(Path page) throws IOException {
    for (String link : find("\\]\\(((?!https:)[^)]+)\\)", page)) {
      URI target = URI.create(link);
      Path file = target.getPath().isEmpty() ? page : page.resolveSibling(target.getPath());
      assertThat(file).exists();
      if (target.getFragment() != null) {
        assertThat(find("(?m)^#+ (.*)", file))
            .as(link)
            .map(heading -> Ascii.toLowerCase(heading).replaceAll("[^\\w -]", "").replace(' ', '-'))
            .contains(target.getFragment());
      }
    }
  }

  /** {@code tests/guides.sh} runs each page that has a file of steps. */
  @Test
  void eachPageWithCommandsRunsAsATest() throws IOException {
    for (Path page : pages()) {
      String name = MoreFiles.getNameWithoutExtension(page);
      if (Files.readString(page).contains("```sh") && !TESTED_ELSEWHERE.contains(name)) {
        assertThat(ROOT.resolve("tests/guide-steps/" + name + ".sh")).exists();
      }
    }
  }

  @Test
  void itsJavaIsInTheExample() throws IOException {
    String example =
        Files.readString(ROOT.resolve("examples/maven/src/test/java/com/example/StoreTest.java"));
    assertThat(find("(?s)```java\n(.*?)```", ROOT.resolve("docs/java.md")))
        .isNotEmpty()
        .allSatisfy(block ->
            assertThat(example.replaceAll("\\s", ""))
                .containsSubsequence(
                    block
                        .lines()
                        .map(line -> line.replaceAll("//.*|\\s", ""))
                        .filter(line -> !line.isEmpty())
                        .toList()));
  }
}
