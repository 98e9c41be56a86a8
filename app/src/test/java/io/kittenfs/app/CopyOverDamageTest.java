package io.kittenfs.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.fixture.BitRot;
import io.kittenfs.fixture.FilesBelow;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An object that the store knows to be damaged never counts as being there already. */
class CopyOverDamageTest {
  private static final String VALUE = "0123456789".repeat(10_000);

  @ParameterizedTest
  @ValueSource(
      strings = {"cp file kv:box/bad", "cp kv:box/good kv:box/bad", "mv kv:box/good kv:box/bad"})
  void aGoodCopyRepairsIt(String line, @TempDir Path data) throws IOException {
    try (OneMachine machine = new OneMachine(data);
        Shell shell = new Shell(machine)) {
      shell.write("file", VALUE);
      assertThat(shell.run("cp file kv:box/bad")).isZero();
      damage(data, shell);
      assertThat(shell.run("cp file kv:box/good")).isZero();
      assertThat(machine.send("GET", "/kv?prefix=box/", "").json().path("keys"))
          .map(entry -> entry.has("damaged"))
          .containsExactly(true, false);

      assertThat(shell.run(line)).as(shell::messages).isZero();
      assertThat(machine.get("box/bad").equals(VALUE)).isTrue();
    }
  }

  @Test
  void aMirrorThatComparesRepairsIt(@TempDir Path data, @TempDir Path sourceData)
      throws IOException {
    try (OneMachine target = new OneMachine(data);
        OneMachine source = new OneMachine(sourceData);
        Shell atTarget = new Shell(target);
        Shell shell = new Shell(source)) {
      source.put("box/bad", VALUE);
      shell.set("KITTEN_TO_URL", "localhost:" + target.client().port());
      assertThat(shell.run("mirror kv:box/ kv:box/")).as(shell::messages).isZero();
      damage(data, atTarget);

      assertThat(shell.run("mirror --reset kv:box/ kv:box/")).as(shell::messages).isZero();
      assertThat(target.get("box/bad").equals(VALUE)).isTrue();
    }
  }

  /** Damages box/bad, and reads it so that the store notices. */
  private static void damage(Path data, Shell shell) throws IOException {
    FilesBelow.list(data).stream()
        .filter(file -> file.toString().contains("blobs"))
        .forEach(BitRot::flip);
    assertThat(shell.run("cp kv:box/bad kv:box/other")).isOne();
    assertThat(shell.messages()).contains("box/bad is damaged").doesNotContain("try again");
  }
}
