package io.kittenfs.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What an empty variable or a typing error produces is refused. */
class SlipsTest {
  @AutoClose private static OneMachine machine;
  @AutoClose private final Shell shell = new Shell(machine);

  @BeforeAll
  static void start(@TempDir Path data) throws IOException {
    machine = new OneMachine(data);
  }

  @BeforeEach
  void fill() throws IOException {
    machine.clear();
    for (String key : List.of("a/1", "a/b/2.tmp", "gone/1", "gone/2.tmp", "notes.txt")) {
      machine.put(key, key);
      shell.write(key, key);
    }
    machine.send("DELETE", "/kv?prefix=gone/", "");
  }

  private static String everything() {
    return machine.send("GET", "/kv", "").text()
        + machine.send("GET", "/kv?deleted=all", "").text();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "kv:", "kv:/", "KV:a/", "http://localhost/kv/a/"})
  void noCommandTakesItAsItsSource(String slip) {
    String before = everything();
    for (String line :
        List.of(
            "mv -y %s kv:x/",
            "cp -y %s kv:x/", "cp %s -", "rm -rf %s", "undo %s", "cat %s", "stat %s", "share %s")) {
      assertThat(shell.run(line.formatted(slip))).as(line).isEqualTo(2);
    }
    assertThat(everything()).isEqualTo(before);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "mv kv:a/ kv:",
        "mv -y kv:a/ kv:/",
        "cp a kv:/",
        "cp kv:/ x",
        "cp KV:a/ x",
        "cp a kv://x/",
        "cp a KV:x",
        "cp notes.txt kv:a",
        "cp - kv:a",
        "rm notes.txt",
        "rm -rf a",
        "rm -y kv:a/ --since=",
        "rm -y kv:a/ --exclude=",
        "undo kv:gone/ --since=",
        "undo kv:gone/ --since=recently",
        "ls kv:/",
        "ls KV:a",
        "du kv:/",
        "du s3://a"
      })
  void itIsWrongUsage(String line) {
    String before = everything();
    assertThat(shell.run(line)).as(shell::messages).isEqualTo(2);
    assertThat(everything()).isEqualTo(before);
  }

  @Test
  void whatIsMeantStillWorks() {
    for (String line :
        List.of(
            "cp -y notes.txt kv:/x",
            "cp notes.txt kv:/y",
            "ls kv:/",
            "rm /x /y",
            "rm kv:notes.txt",
            "cp notes.txt kv:",
            "cp kv:a/1 kv:",
            "cp kv: all")) {
      assertThat(shell.run(line)).as("%s: %s", line, shell.messages()).isZero();
    }
    assertThat(shell.file("all/notes.txt")).exists();
  }
}
