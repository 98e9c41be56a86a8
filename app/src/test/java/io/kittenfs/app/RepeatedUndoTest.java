package io.kittenfs.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Repeating {@code undo --replaced} finishes it, and never reverts it. */
class RepeatedUndoTest {
  @AutoClose private static OneMachine machine;
  @AutoClose private final Shell shell = new Shell(machine);

  @BeforeAll
  static void start(@TempDir Path data) throws IOException {
    machine = new OneMachine(data);
  }

  @BeforeEach
  void damage() {
    machine.clear();
    for (String key : List.of("un/1", "un/2", "un/3")) {
      machine.send("PUT", "/kv/" + key + "?modified_at=2001-01-01T00:00:00Z", "good");
      machine.send("PUT", "/kv/" + key + "?modified_at=2002-01-01T00:00:00Z", "BAD");
    }
    machine.put("un/4", "good");
    machine.send("DELETE", "/kv/un/4", "");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", " --since=1h --exclude=x", " --exclude=x", " --since=2003-01-01T00:00:00Z"})
  void whatIsRestoredStays(String flags) {
    // As far as an interrupted run has come.
    assertThat(shell.run("undo kv:un/2")).isZero();
    assertThat(shell.run("undo --replaced kv:un/" + flags)).as(shell::messages).isZero();
    // With a time, that key has the value that is wanted.
    assertThat(shell.messages())
        .contains(flags.contains("--since") ? "Restored 2 objects" : "Left as they are: 1 ");
    assertThat(shell.run("undo --replaced kv:un/" + flags)).isEqualTo(3);
    assertThat(List.of("un/1", "un/2", "un/3")).map(machine::get).containsOnly("good");

    assertThat(shell.run("undo kv:un/1")).isZero();
    assertThat(machine.get("un/1")).isEqualTo("BAD");
  }

  @ParameterizedTest
  @ValueSource(strings = {"2000", "2001", "2002"})
  void goingBackToATimeStaysWhateverDateTheDamageHas(String year) {
    machine.send("PUT", "/kv/at/1?modified_at=2001-01-01T00:00:00Z", "good");
    Instant before = Instant.now().plusMillis(1);
    await().until(() -> Instant.now().isAfter(before.plusMillis(1)));
    machine.send("PUT", "/kv/at/1?modified_at=" + year + "-01-01T00:00:00Z", "BAD");

    for (int run = 0; run < 3; run++) {
      assertThat(shell.run("undo kv:at/ --at=" + before)).as(shell::messages).isIn(0, 3);
      assertThat(machine.get("at/1")).isEqualTo("good");
    }
  }

  @Test
  void theRouteCanBeRepeatedToo() {
    String route = "/kv:undo?prefix=un/&replaced=true";
    assertThat(machine.send("POST", route, "").json().path("restored").asInt()).isEqualTo(4);
    assertThat(machine.send("POST", route, "").json())
        .hasToString("{\"keys\":0,\"bytes\":0,\"not_older\":3,\"restored\":0}");
  }

  @Test
  void theUndoOfOneKeyWarnsAgainstARepetition() {
    shell.connectThrough(chain -> {
      if (chain.request().method().equals("GET")) {
        return chain.proceed(chain.request());
      }
      chain.proceed(chain.request()).close();
      throw new IOException("lost");
    });
    assertThat(shell.run("undo kv:un/1")).isEqualTo(6);
    assertThat(shell.messages()).contains("a second undo reverts it", "kittenfs stat kv:un/1");
    assertThat(machine.get("un/1")).isEqualTo("good");
  }
}
