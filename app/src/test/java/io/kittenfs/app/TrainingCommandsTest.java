package io.kittenfs.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.access.http.GuardedRoutes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The training ignores failures, so only this test shows that it trains commands that succeed. */
class TrainingCommandsTest {
  @Test
  void allCommandsSucceed(@TempDir Path data, @TempDir Path files) throws IOException {
    try (OneMachine machine = new OneMachine(data, Optional.of(GuardedRoutes.SECRET))) {
      Map<String, String> variables =
          Map.of("KITTEN_URL", CommandRun.url(machine), "KITTEN_TOKEN", GuardedRoutes.SECRET);

      assertThat(new TrainingCommands(files).run(variables)).isEmpty();
    }
  }

  @Test
  void theMoveSucceeds(@TempDir Path old, @TempDir Path data, @TempDir Path files)
      throws IOException {
    Map<String, String> root =
        Map.of("KITTEN_ROOT_USER", "training", "KITTEN_ROOT_PASSWORD", GuardedRoutes.SECRET);
    try (OneMachine source = new OneMachine(old, Optional.of(GuardedRoutes.SECRET), root);
        OneMachine machine = new OneMachine(data)) {
      source.put("training/cat", "meow");
      Map<String, String> variables =
          Map.of(
              "KITTEN_URL",
              CommandRun.url(machine),
              "AWS_ACCESS_KEY_ID",
              "training",
              "AWS_SECRET_ACCESS_KEY",
              GuardedRoutes.SECRET);

      assertThat(new TrainingCommands(files).moveIn(CommandRun.url(source), variables)).isEmpty();
    }
  }
}
