package io.kittenfs.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Before {@code mv} or {@code undo} publishes an object, a person is asked and a script warned. */
class BecomingPublicTest {
  @AutoClose private static OneMachine machine;
  private final CommandRun command = new CommandRun(machine);

  @BeforeAll
  static void start(@TempDir Path data) throws IOException {
    machine = new OneMachine(data);
    machine.send("PUT", "/kv:public?prefix=open/", "");
  }

  @BeforeEach
  void fill() {
    machine.put("private/a", "meow");
    machine.put("open/a", "meow");
    machine.send("DELETE", "/kv/open/a", "");
  }

  private int run(String line) {
    return command.run((Object[]) line.split(" ", -1));
  }

  private static boolean isPublished() {
    return machine.get("open/a").equals("meow");
  }

  @ParameterizedTest
  @ValueSource(strings = {"mv kv:private/a kv:open/a", "undo kv:open/a", "undo kv:open/"})
  void aPersonIsAskedFirst(String line) {
    command.isAtTerminal = true;
    command.input = "\n";
    assertThat(run(line)).isOne();
    assertThat(command.messages).containsSubsequence("public", "Continue?", "Nothing was changed.");
    assertThat(isPublished()).isFalse();

    command.input = "y\n";
    assertThat(run(line)).isZero();
    assertThat(isPublished()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "mv kv:private/a kv:open/a, false, true",
    "undo kv:open/, false, true",
    "mv --yes kv:private/a kv:open/a, true, true",
    "undo --yes kv:open/a, true, true",
    "mv --dry-run kv:private/a kv:open/a, true, false",
    "undo --dry-run kv:open/, true, false"
  })
  void theseOnlyWarn(String line, boolean isAtTerminal, boolean publishes) {
    command.isAtTerminal = isAtTerminal;
    assertThat(run(line)).isZero();
    assertThat(command.messages).contains("public, so anybody").doesNotContain("Continue?");
    assertThat(isPublished()).isEqualTo(publishes);
  }
}
