package io.kittenfs.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** With {@code --keep-deleted 0}, commands ask before a value is lost that nobody has named. */
class WithoutUndoTest {
  @AutoClose private static OneMachine machine;
  @AutoClose private final Shell shell = new Shell(machine);

  @BeforeAll
  static void start(@TempDir Path data) throws IOException {
    machine = new OneMachine(data, Optional.empty(), Map.of("KITTEN_KEEP_DELETED", "0"));
  }

  @BeforeEach
  void fill() throws IOException {
    machine.clear();
    machine.put("to/1", "old");
    for (String name : List.of("from/1", "from/2")) {
      machine.put(name, "new");
      shell.write(name, "new");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"cp from kv:to", "cp kv:from kv:to", "mv kv:from kv:to"})
  void aFolderIsOverwrittenOnlyAfterAYes(String line) {
    assertThat(shell.run(line)).isOne();
    assertThat(machine.get("to/1")).isEqualTo("old");
    assertThat(machine.get("to/2")).isEqualTo("new");
    assertThat(shell.run(line, "y\n")).as(shell::messages).isZero();
    assertThat(machine.get("to/1")).isEqualTo("new");
  }

  @ParameterizedTest
  @ValueSource(strings = {"cp from/1 kv:to/1", "mv kv:from/1 kv:to/1", "cp -y from kv:to"})
  void aNamedKeyOrTheFlagNeedsNoAnswer(String line) {
    assertThat(shell.run(line)).as(shell::messages).isZero();
    assertThat(machine.get("to/1")).isEqualTo("new");
  }

  @Test
  void rmSaysThatItIsFinal() {
    assertThat(shell.run("rm kv:to/")).isOne();
    assertThat(shell.messages()).contains("This cannot be undone.");
  }
}
