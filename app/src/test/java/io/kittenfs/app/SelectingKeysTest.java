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
import org.junit.jupiter.params.provider.CsvSource;

/** The flags that choose keys, and the commands that show them. */
class SelectingKeysTest {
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
  @CsvSource({
    "cp a kv:x, would copy a/1;would copy a/b/2.tmp",
    "cp a kv:a, ''",
    "cp a kv:x --exclude=b/, would copy a/1",
    "cp kv:a x --exclude=*.tmp, would copy kv:a/1",
    "cp kv:a a, ''",
    "cp kv:a kv:x --exclude=/1, would copy kv:a/b/2.tmp",
    "mv kv:a/1 kv:x, would move kv:a/1",
    "rm kv:a/ kv:notes.txt, would delete kv:a/1;would delete kv:a/b/2.tmp;would delete kv:notes.txt",
    "rm kv:gone/ --forever --exclude=*.tmp, would delete kv:gone/1",
    "undo kv:gone/ --since=1h, would restore kv:gone/1;would restore kv:gone/2.tmp",
    "undo kv:gone/1, would restore kv:gone/1"
  })
  void aDryRunChangesNothing(String line, String printed) {
    String before = everything();
    assertThat(shell.run(line + " --dry-run")).as(shell::messages).isZero();
    assertThat(String.join(";", shell.lines())).isEqualTo(printed);
    assertThat(everything()).isEqualTo(before);
    assertThat(shell.file("x")).doesNotExist();
  }

  @ParameterizedTest
  @CsvSource({
    "cp a kv:x --exclude=*.tmp, a/1;a/b/2.tmp;notes.txt;x/1",
    "mv kv:a kv:x --exclude=b, a/b/2.tmp;notes.txt;x/1",
    "rm -y kv:a/ --exclude=*.tmp, a/b/2.tmp;notes.txt",
    "undo kv:gone/ --exclude=*.tmp, a/1;a/b/2.tmp;gone/1;notes.txt",
    "rm -rf kv:a kv:none kv:none/ kv:notes, notes.txt",
    "rm -f kv:a, a/1;a/b/2.tmp;notes.txt"
  })
  void theseKeysRemain(String line, String keys) {
    assertThat(shell.run(line)).as(shell::messages).isZero();
    assertThat(String.join(";", machine.send("GET", "/kv", "").json().findValuesAsText("key")))
        .isEqualTo(keys);
  }

  @Test
  void anExcludedKeyNeedNotBeAFile() {
    machine.put("a/odd//name", "x");
    assertThat(shell.run("cp kv:a x --exclude=odd")).as(shell::messages).isZero();
  }

  @Test
  void theStateOfAMirrorIsNotCopied() throws IOException {
    shell.write("a/.kittenfs-mirror", "{}");
    machine.put("a/.kittenfs-mirror", "{}");
    assertThat(shell.run("cp a kv:x")).isZero();
    assertThat(shell.run("cp kv:a kv:x")).isZero();
    assertThat(machine.send("GET", "/kv/x/.kittenfs-mirror", "").status()).isEqualTo(404);
  }

  @ParameterizedTest
  @CsvSource({
    "ls --deleted, gone/",
    "ls --deleted -l kv:gone, Z  gone/2.tmp",
    "ls -lh kv:notes, 9 B",
    "ls --json, '{\"prefix\":\"a/\"}'",
    "ls --json -r, '{\"key\":\"a/1\",\"size\":3,'",
    "ls --help, --human-readable",
    "du -sh kv:a, 12 B",
    "stat kv:notes.txt, text/plain"
  })
  void thisIsShown(String line, String part) {
    assertThat(shell.run(line)).as(shell::messages).isZero();
    assertThat(shell.lines()).anyMatch(printed -> printed.contains(part));
  }

  @Test
  void statAndCatNameWhatIsMissing() {
    assertThat(shell.run("stat kv:gone/1")).isEqualTo(3);
    assertThat(shell.messages()).contains("Undo keeps 6 bytes");
    machine.put("empty", "");
    assertThat(shell.run("cat kv:empty kv:gone/1")).isEqualTo(3);
    assertThat(shell.messages()).startsWith("kv:gone/1: ");
  }
}
