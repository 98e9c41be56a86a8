package io.kittenfs.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import io.kittenfs.model.cluster.ProblemType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** No type of problem lacks its test, its alert or its entry in the manual. */
class ProblemTypesTest {
  static final Path DOCS = Path.of(System.getProperty("kittenfs.root", ".."), "docs");

  private static List<String> names(Predicate<ProblemType> isWanted) {
    return Stream.of(ProblemType.values()).filter(isWanted).map(ProblemType::wireName).toList();
  }

  private static List<String> matches(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).results().map(it -> it.group(1)).toList();
  }

  /** The types that begin the list items in a section of the manual. */
  private static List<String> documented(String heading) throws IOException {
    String page = Files.readString(DOCS.resolve("problems.md"));
    String section = matches("(?s)## " + heading + "\\R(.*?)\\R## ", page).get(0);
    return matches("`(.+?)`", String.join("", matches("(?m)^- (.+?):", section)));
  }

  @Test
  void eachHasACase() {
    assertThat(ProblemCases.all()).containsOnlyKeys(ProblemType.values());
  }

  @Test
  void eachIsInTheManual() throws IOException {
    assertThat(documented("Problems"))
        .containsExactlyInAnyOrderElementsOf(names(it -> !it.isWarning()));
    assertThat(documented("Warnings"))
        .containsExactlyInAnyOrderElementsOf(names(it -> it.isWarning()));
  }

  @Test
  void theAlertLeavesOutOnlyTheWarnings() throws IOException {
    String alerts = Files.readString(DOCS.resolve("monitoring/alerts.yaml"));
    assertThat(matches("kittenfs_problems\\{type!~\"(.+?)\"}", alerts))
        .flatMap(Splitter.on('|')::splitToList)
        .containsExactlyInAnyOrderElementsOf(names(it -> it.isWarning()));
  }
}
