package io.kittenfs.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What users of a shell expect of {@code du}, {@code ls}, {@code rm} and {@code status}. */
class EverydayCommandsIT {
  @AutoClose private static OneMachine machine;

  @BeforeAll
  static void start(@TempDir Path data) throws IOException {
    machine = new OneMachine(data);
  }

  @Test
  void duSumsEachFolder() {
    List.of("du/a/1", "du/a/b/2", "du/b", "du/c/1", "du2").forEach(key -> machine.put(key, "meow"));
    assertThat(machine.run("du", "-b", "kv:du")).isZero();
    assertThat(machine.out().lines())
        .containsExactly("8\t2\tkv:du/a/", "4\t1\tkv:du/c/", "16\t4\tkv:du");
    assertThat(machine.run("du", "kv:none")).isEqualTo(3);
  }

  @Test
  void lsShowsTimes() {
    machine.client().sendText("PUT", "/kv/ls/old?modified_at=2020-01-01T00:00:00Z", "meow");
    assertThat(machine.run("ls", "-l", "kv:ls/")).isZero();
    assertThat(machine.out().strip()).isEqualTo("4  2020-01-01T00:00:00Z  ls/old");
  }

  @Test
  void rmGoesOnAfterAMissingKeyAndFails() {
    List.of("rm/a", "rm/b/1").forEach(key -> machine.put(key, "meow"));
    assertThat(machine.run("rm", "-y", "kv:rm/a", "kv:rm/none", "kv:rm/b/")).isEqualTo(3);
    assertThat(machine.messages()).startsWith("kv:rm/none: ");
    assertThat(machine.client().send("GET", "/kv?prefix=rm/").json().path("keys")).isEmpty();
  }

  @Test
  void aCheckOfAHealthyClusterIsSilent() {
    assertThat(machine.run("status", "--check")).isZero();
    assertThat(machine.out()).isEmpty();
    assertThat(machine.run("status")).isZero();
    assertThat(machine.out()).contains("one copy", "There is room for about");
  }

  @ParameterizedTest
  @CsvSource({"stauts, status", "token craete, create", "ls --recursiv, --recursive"})
  void aMistakeGetsASuggestion(String typed, String meant) {
    assertThat(machine.run(typed.split(" ", -1))).isEqualTo(2);
    assertThat(machine.messages()).contains("Did you mean " + meant + "?");
  }
}
