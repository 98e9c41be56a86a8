package io.kittenfs.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The folder {@code scripts} has only the scripts that users run, and the files that they need. */
class ScriptsTest {
  private static final Path ROOT = Repository.ROOT;

  private static List<Path> entries(String directory) throws IOException {
    try (Stream<Path> files = Files.list(ROOT.resolve(directory))) {
      return new ArrayList<>(files.toList());
    }
  }

  /** The pages for users, without those in {@code docs/design}. */
  private static String manual() throws IOException {
    var text = new StringBuilder();
    for (Path page : entries("docs")) {
      if (page.toString().endsWith(".md")) {
        text.append(Files.readString(page));
      }
    }
    return text.toString();
  }

  private static boolean mentions(String text, String name) {
    return Pattern.compile("\\b" + Pattern.quote(name) + "\\b").matcher(text).find();
  }

  @Test
  void eachFileIsNamedInTheManualOrNeededByOneThatIs() throws IOException {
    String manual = manual();
    List<Path> unexplained = entries("scripts");

    Queue<Path> used =
        new ArrayDeque<>(List.of(ROOT.resolve("kittenfs"), ROOT.resolve("kittenfs.cmd")));
    unexplained.stream()
        .filter(file -> mentions(manual, "scripts/" + file.getFileName()))
        .forEach(used::add);

    while (!used.isEmpty()) {
      unexplained.removeAll(used);
      String code = Files.readString(used.remove()).replaceAll("(?m)^ *#.*", "");
      unexplained.stream()
          .filter(file -> mentions(code, file.getFileName().toString()))
          .forEach(used::add);
    }

    assertThat(unexplained).as("name these in the manual, or move them to tests/").isEmpty();
  }
}
