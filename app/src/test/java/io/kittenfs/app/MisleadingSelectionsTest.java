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
import org.junit.jupiter.params.provider.ValueSource;

/** A selection that cannot mean what it says is refused, with a remedy that works. */
class MisleadingSelectionsTest {
  private static final List<String> NAMES = List.of("e/a.txt", "e/keep/a.jpg", "e/e2/b.Jpg");

  @AutoClose private static OneMachine machine;
  @AutoClose private final Shell shell = new Shell(machine);

  @BeforeAll
  static void start(@TempDir Path data) throws IOException {
    machine = new OneMachine(data);
  }

  @BeforeEach
  void fill() throws IOException {
    machine.clear();
    for (String name : NAMES) {
      machine.put(name, name);
      shell.write(name, name);
    }
  }

  private static List<String> keys() {
    return machine.send("GET", "/kv", "").json().findValuesAsText("key");
  }

  private void succeeds(String line) {
    assertThat(shell.run(line)).as("%s: %s", line, shell.messages()).isZero();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "rm -y --forever --exclude kv:e/keep/ kv:e/ | below the folder",
        "rm -y --forever --exclude e/keep/ kv:e/ | --exclude /keep",
        "rm -y --forever --exclude keep kv:e/keep/ kv:e/e2/ | Do not name the folder",
        "rm -y --forever --exclude kep/ kv:e/ | matches no object",
        "rm -y --forever -r --exclude keep/ --exclude *.JPG kv:e | *.JPG",
        "rm -y --forever --exclude b.txt kv:e/a.txt | --ignore-unmatched",
        "rm -rf --forever --exclude kep/ kv:e | matches no object",
        "mirror -y --delete --exclude /work/e/keep kv:other/ e | --exclude /keep",
        "cp --exclude e/keep e kv:pub/ | --exclude /keep",
        "backup kv:e/ me@nas:m.tar | ./",
        "mirror kv:e/ offsite:bucket | ./",
        "cp e/a.txt kv:/dir/ | --yes"
      })
  void itIsWrongUsage(String line, String remedy) {
    assertThat(shell.run(line)).as(shell::messages).isEqualTo(2);

    assertThat(shell.messages()).contains(remedy);
    assertThat(keys()).containsExactlyInAnyOrderElementsOf(NAMES);
    assertThat(shell.file("e/keep/a.jpg")).exists();
  }

  @Test
  void bracketsSpareWhatTheyName() {
    succeeds("rm -y --forever --exclude *.[jJ]pg kv:e/");

    assertThat(keys()).containsExactly("e/e2/b.Jpg", "e/keep/a.jpg");
  }

  @ParameterizedTest
  @CsvSource({
    "rm -y --forever --exclude a.txt kv:e/e2/ kv:e/, e/a.txt",
    "rm -y --forever -r --exclude /keep kv:e, e/keep/a.jpg",
    "rm --forever --exclude *.txt kv:e/keep/a.jpg kv:e/a.txt, e/a.txt;e/e2/b.Jpg",
    "rm -y --forever --ignore-unmatched --exclude none kv:e/, ''",
    "rm -f --forever --exclude none kv:empty/, e/a.txt;e/e2/b.Jpg;e/keep/a.jpg",
    "rm -y --exclude none kv:e/, ''"
  })
  void aPatternMustMatchOnlyOnceAndOnlyBeforeAFinalDeletion(String line, String remaining) {
    succeeds(line);

    assertThat(String.join(";", keys())).isEqualTo(remaining);
  }

  @Test
  void aFolderInsideOneOfItsNameCanBeLeftOut() throws IOException {
    shell.write("e/e/settings.py", "secret");

    succeeds("cp --exclude e/settings.py e kv:pub/");

    assertThat(keys()).contains("pub/a.txt").doesNotContain("pub/e/settings.py");
  }

  @Test
  void aTimeInANameIsNoHost() {
    succeeds("backup dump-2026-03-01T10:30.tar");
    succeeds("backup ./nas:m.tar");
  }

  @Test
  void aBackupWithoutAnyKeyIsNotMade() {
    assertThat(shell.run("backup --exclude * kv:e/ x.tar")).isEqualTo(3);
    assertThat(shell.file("x.tar")).doesNotExist();
  }

  @ParameterizedTest
  @ValueSource(strings = {"backup", "backup --dry-run"})
  void aBackupSaysWhatEachPatternLeavesOut(String command) {
    machine.put("e/[draft]1", "meant");
    machine.put("e/taxes", "not meant");

    succeeds(command + " --exclude [draft]* --exclude a.txt --exclude *.tmp kv:e/ x.tar");

    assertThat(shell.messages().lines())
        .contains(
            "--exclude '[draft]*' leaves out 4 objects (kv:e/[draft]1 to kv:e/taxes).",
            "--exclude 'a.txt' leaves out 1 object (kv:e/a.txt).",
            "--exclude '*.tmp' leaves out 0 objects.");
  }

  @Test
  void aChainThatEndsWithASmallerFolderIsRestoredInTwoSteps() {
    succeeds("backup kv:e/ full.tar");
    machine.put("e/keep/new", "new");
    succeeds("backup --since full.tar kv:e/keep/ part.tar");
    machine.clear();

    assertThat(shell.run("restore full.tar part.tar")).isEqualTo(2);
    assertThat(shell.messages()).contains("before part.tar alone", "--only 'kv:e/keep/'");
    assertThat(shell.run("restore --only kv:e/e2/ full.tar part.tar")).isEqualTo(2);
    assertThat(keys()).isEmpty();

    succeeds("restore full.tar");
    succeeds("restore --only kv:e/keep/ full.tar part.tar");
    assertThat(keys()).containsAll(NAMES).contains("e/keep/new");
  }

  @Test
  void aRestoreRefusesAPathThatBeginsAtTheWrongFolder() {
    succeeds("backup kv:e/ full.tar");
    machine.clear();

    assertThat(shell.run("restore --exclude /keep full.tar")).isEqualTo(2);
    assertThat(shell.run("restore --only kv:e/ --exclude e/keep full.tar")).isEqualTo(2);
    succeeds("restore --exclude e/keep --exclude no/such full.tar");
    assertThat(keys()).containsExactly("e/a.txt", "e/e2/b.Jpg");
  }
}
