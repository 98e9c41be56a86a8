package io.kittenfs.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kittenfs.app.home.Home;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.http.Reply;
import io.kittenfs.model.history.GivenTimes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code cp} and {@code mv} within the cluster lose no value. */
class MoveAndCopyTest {
  @AutoClose private static OneMachine machine;

  @BeforeAll
  static void start(@TempDir Path data) throws IOException {
    machine = new OneMachine(data);
  }

  @BeforeEach
  void fill() {
    machine.clear();
    List.of("a/1 +%", "a/b/2", "a2", "c").forEach(key -> machine.put(key, key));
  }

  private static List<String> keys() {
    return machine.client().send("GET", "/kv").json().findValuesAsText("key");
  }

  @ParameterizedTest
  @CsvSource({
    "mv kv:a kv:x, a2;c;x/1 +%;x/b/2",
    "mv kv:c kv:a/, a/1 +%;a/b/2;a/c;a2",
    "mv kv:a/b/ kv:c kv:x/, a/1 +%;a2;x/b/2;x/c",
    "mv -y kv:a/ kv:, 1 +%;a2;b/2;c",
    "mv kv:a kv:a/b --exclude b/, a/b/1 +%;a/b/2;a2;c",
    "mv kv:c kv:a --yes, a;a/1 +%;a/b/2;a2",
    "cp -r kv:a/b kv:x, a/1 +%;a/b/2;a2;c;x/2"
  })
  void keysGetTheseNames(String command, String result) {
    assertThat(machine.run(command.split(" ", -1))).as(machine::messages).isZero();
    assertThat(String.join(";", keys())).isEqualTo(result);
  }

  @ParameterizedTest
  @CsvSource({
    "mv kv:c kv:c, 1",
    "mv kv:a kv:a/, 1",
    "mv kv:c kv:c kv:x/, 1",
    "mv kv:none kv:x, 3",
    "mv kv:c x, 2",
    "mv kv:a kv:a/b, 2",
    "mv kv:a/ kv:a/old/, 2",
    "cp kv:a/ kv:a/old/, 2",
    "mv kv:c kv:a, 2",
    "cp kv:c kv:a, 2",
    "mv kv:c kv:a2 kv:x, 2",
    "mv -y kv:c kv:.s3/c, 2",
    "mv kv:a/ kv:.s3, 2",
    "cp kv:c kv:.s3/, 2"
  })
  void theseChangeNothing(String command, int exitCode) {
    List<String> before = keys();
    assertThat(machine.run(command.split(" ", -1))).isEqualTo(exitCode);
    assertThat(keys()).isEqualTo(before);
  }

  @Test
  void aMoveKeepsFieldsAndTimes() {
    machine
        .client()
        .sendText(
            "PUT",
            "/kv/old?ttl=1d&modified_at=2020-01-01T00:00:00Z",
            "meow",
            "Content-Type: text/kitten");
    Reply before = machine.client().send("GET", "/kv/old");
    assertThat(machine.run("mv", "kv:old", "kv:trash/c")).isZero();

    Reply after = machine.client().send("GET", "/kv/trash/c");
    for (String field : List.of("Content-Type", "Expires", "Last-Modified", "Repr-Digest")) {
      assertThat(after.header(field)).isNotNull().isEqualTo(before.header(field));
    }
  }

  @Test
  void aValueThatReplacesANewerOneCanBeUndoneWithItsFolder() {
    machine.client().sendText("PUT", "/kv/old?modified_at=2020-01-01T00:00:00Z", "meow");
    assertThat(machine.run("mv", "kv:old", "kv:a/b/2")).isZero();
    assertThat(machine.run("undo", "--replaced", "kv:a/")).isZero();
    assertThat(machine.get("a/b/2")).isEqualTo("a/b/2");
  }

  @Test
  void repeatingKeepsTheEarlierValueOfTheTarget() {
    for (String command : List.of("cp", "cp", "mv")) {
      assertThat(machine.run(command, "kv:c", "kv:a2")).isZero();
    }
    assertThat(machine.run("undo", "kv:a2")).isZero();
    assertThat(machine.get("a2")).isEqualTo("a2");
  }

  @Test
  void theSameBytesWithOtherFieldsAreCopied() {
    machine.put("x", "c", "Kitten-Metadata: other");
    assertThat(machine.run("mv", "kv:x", "kv:c")).isZero();
    assertThat(machine.client().send("GET", "/kv/c").header("Kitten-Metadata")).isEqualTo("other");
  }

  @Test
  void aServerWithoutTheRouteCopiesAndDeletes() throws IOException {
    machine.client().sendText("PUT", "/kv/a/old?ttl=1d&modified_at=2020-01-01T00:00:00Z", "meow");
    Reply before = machine.client().send("GET", "/kv/a/old");
    try (Shell shell = new Shell(machine)) {
      shell.connectThrough(chain ->
          chain.proceed(
              chain
                  .request()
                  .newBuilder()
                  .url(chain.request().url().toString().replace("/kv:move", "/kv:unknown"))
                  .build()));

      assertThat(shell.run("mv kv:a kv:x")).as(shell::messages).isZero();
    }

    assertThat(keys()).containsExactly("a2", "c", "x/1 +%", "x/b/2", "x/old");
    for (String field : List.of("Expires", "Last-Modified")) {
      assertThat(machine.client().send("GET", "/kv/x/old").header(field))
          .isEqualTo(before.header(field));
    }
  }

  @Test
  void aSourceThatIsMovedAlreadyHoldsUpNoOther() {
    assertThat(machine.run("mv", "kv:c", "kv:x/")).isZero();
    assertThat(machine.run("mv", "kv:c", "kv:a2", "kv:x/")).isEqualTo(3);
    assertThat(keys()).contains("x/c", "x/a2");
  }

  @Test
  void onlyTheListedVersionIsCopiedOrDeleted(@TempDir Path home) throws IOException {
    RemoteKeys cluster = new Home(home).client("http://localhost:" + machine.client().port());
    List<RemoteKeys.Entry> listed = new ArrayList<>();
    cluster.walk("c", listed::add);
    machine.put("c", "newer");
    assertThatThrownBy(() -> cluster.copy(listed.get(0), "x", Map.of(), GivenTimes.NONE))
        .isInstanceOf(CommandFailure.class);
    assertThatThrownBy(() -> cluster.delete(listed.get(0))).isInstanceOf(CommandFailure.class);
    assertThat(machine.get("c")).isEqualTo("newer");
  }

  @Test
  void aSubfolderDoesNotBecomeTheReservedOne() {
    machine.put("a/.s3/x", "meow");
    assertThat(machine.run("mv", "--yes", "kv:a/", "kv:")).isEqualTo(2);
    assertThat(keys()).contains("a/.s3/x", "a/b/2");
  }

  @ParameterizedTest
  @ValueSource(strings = {" ", "x/ ", "x/ /c", "x//c"})
  void aBlankNameNeedsYes(String target) {
    assertThat(machine.run("mv", "kv:c", "kv:" + target)).isEqualTo(2);
    assertThat(machine.messages()).contains("blank name");
    assertThat(machine.run("mv", "--yes", "kv:c", "kv:" + target)).isZero();
    assertThat(machine.get(target)).isEqualTo("c");
  }
}
