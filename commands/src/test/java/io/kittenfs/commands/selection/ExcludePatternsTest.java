package io.kittenfs.commands.selection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Patterns of {@code --exclude} match as in .gitignore. */
class ExcludePatternsTest {
  private static Selection excluding(String pattern) {
    return CommandLine.populateCommand(new Selection(), "--exclude=" + pattern);
  }

  @ParameterizedTest
  @CsvSource({
    "*.tmp, a/b.tmp, true",
    "*.tmp, a.tmp/b, true",
    "*.tmp, a.tmpl, false",
    "cache, a/cache/b, true",
    "cache, a/my-cache, false",
    "cache/, cache, false",
    "cache/, a/cache/, true",
    "/cache, a/cache, false",
    "./cache, cache/a, true",
    "a/*.log, a/b.log, true",
    "a/*.log, a/b/c.log, false",
    "a/*.log, b/a/c.log, false",
    "a/**/c, a/c, true",
    "a/**/c, a/b/b/c, true",
    "a?(, ab(, true",
    "a?b, a/b, false",
    "*.[jJ]pg, a/b.Jpg, true",
    "*.[!j]pg, b.jpg, false",
    "[a-c], b, true",
    "a[!x]b, a/b, false",
    "photo[1].jpg, photo[1].jpg, true",
    "a[, a[, true",
    "'*.{jpg,png}', a/b.png, true",
    "'*.{jpg,png}', b.gif, false",
    "'{a.txt,b.txt}', b.txt, true",
    "'{My Photos,b}', My Photos, true",
    "'a{,\\ copy}', a copy, true",
    "'{a\\ ,b}c', a c, true",
    "'a\\,b', 'a,b', true",
    "'a\\,b', a, false",
    "'a[,;]b', 'a,b', true",
    "\\*, *, true",
    "\\*, a, false",
    "a\\\\b, a\\b, true",
    "$RECYCLE.BIN, $RECYCLE.BIN/a, true",
    "#recycle, #recycle/a, true",
    "~$*, ~$report.doc, true",
    "My Photos, My Photos/a, true"
  })
  void matches(String pattern, String name, boolean isExcluded) {
    assertThat(excluding(pattern).excludes(name)).isEqualTo(isExcluded);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"a.txt,b.txt", "a, b", "cache/,tmp/", "a,", "{a,b},c", "*.{a,b},c", "{a,b"})
  void aCommaOutsideBracesIsRefusedButReadFromABackup(String pattern) {
    assertThatThrownBy(() -> excluding(pattern)).hasMessageContainingAll("{a,b}", "a\\,b");
    assertThat(ExcludePattern.parse(pattern).text()).isEqualTo(pattern);
  }

  @ParameterizedTest
  @ValueSource(strings = {"*.{jpg, txt}", "*.{jpg ,txt}", "*.{ jpg,txt}", "*.{jpg,txt }"})
  void aSpaceAroundAChoiceIsRefusedButReadFromABackup(String pattern) {
    assertThatThrownBy(() -> excluding(pattern)).hasMessageContaining("without spaces");
    assertThat(ExcludePattern.parse(pattern).text()).isEqualTo(pattern);
  }

  @Test
  void anEmptyPatternIsRefused() {
    assertThatThrownBy(() -> excluding("")).hasMessageContaining("empty");
  }
}
