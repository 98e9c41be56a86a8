package io.kittenfs.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A single machine whose clock is 400 days ahead removes nothing until the operator confirms it.
 */
class FarJumpAheadIT {
  private static final Duration JUMP = Duration.ofDays(400);

  @TempDir private Path directory;

  private static Operator storeAndJump(Scenario test) {
    Operator store = new Operator(test.cluster(), 1, Duration.ZERO);
    store.send("POST", "/kv:buckets/docs?versioning=enabled&keep_versions=30");
    for (String key : new String[] {"docs/a", "docs/a", "plain/a", "plain/a"}) {
      test.put(key, "value");
    }
    store.setClockError(JUMP);
    test.put("other", "value");
    test.pause(Duration.ofMinutes(3));
    assertThat(test.problems()).contains("clock-went-ahead");
    assertThat(store.history("docs")).hasSize(2);
    assertThat(store.history("plain")).hasSize(2);
    return store;
  }

  @Test
  void goingBackWorksAfterTheCorrection() throws IOException {
    Scenario.play(
        directory,
        1,
        0,
        test -> {
          Operator store = storeAndJump(test);
          store.setClockError(Duration.ZERO);
          test.await("the report", () -> test.problems().contains("clock-jumped"));
          test.put("docs/f/good", "good");
          test.pause(Duration.ofSeconds(1));
          Instant good = store.now();
          test.pause(Duration.ofSeconds(1));
          test.put("docs/f/good", "bad");

          store.commands().run("undo", "--yes", "--at", good.toString(), "kv:docs/f/");

          assertThat(store.send("GET", "/kv/docs/f/good").text()).isEqualTo("good");
          assertThat(test.problems()).containsExactly("clock-jumped");
        });
  }

  @Test
  void periodsEndAfterTheConfirmation() throws IOException {
    Scenario.play(
        directory,
        1,
        0,
        test -> {
          Operator store = storeAndJump(test);
          store.letPass(JUMP);
          test.await(
              "the end of both periods",
              () -> store.history("docs").size() == 1 && store.history("plain").size() == 1);
          assertThat(test.problems()).isEmpty();
        });
  }
}
