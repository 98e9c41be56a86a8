package io.kittenfs.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Brackets that may be meant literally leave out no further file unasked. */
class AmbiguousPatternsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"[draft]*|[draft] plan.txt", "[a-d]*|[a-d] list", "{data,x}*|{data,x} y"})
  void theRefusalShowsHowToWriteEachReading(String pattern, String literal, @TempDir Path data)
      throws IOException {
    Path local = Files.createDirectory(data.resolve("local"));
    try (OneMachine machine = new OneMachine(data.resolve("store"))) {
      for (String name : List.of(literal, "data.db", "other")) {
        machine.put("box/" + name, "x");
        Files.writeString(local.resolve(name), "x");
      }
      String backup = data.resolve("b.tar").toString();

      assertThat(machine.run("cp", "--exclude", pattern, local.toString(), "kv:copy/"))
          .isEqualTo(2);
      assertThat(machine.run("backup", "--exclude", pattern, "kv:box/", backup)).isEqualTo(2);
      List<String> spellings =
          Pattern.compile("write --exclude ['\"](.+?)['\"]")
              .matcher(machine.messages())
              .results()
              .map(found -> found.group(1))
              .toList();

      assertThat(
              machine.run("backup", "--dry-run", "--exclude", spellings.get(0), "kv:box/", backup))
          .as(machine::messages)
          .isZero();
      assertThat(machine.out()).contains("data.db").doesNotContain(literal);
      assertThat(
              machine.run("backup", "--dry-run", "--exclude", spellings.get(1), "kv:box/", backup))
          .as(machine::messages)
          .isZero();
      assertThat(machine.out()).contains(literal).doesNotContain("data.db");
    }
  }
}
