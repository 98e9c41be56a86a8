package io.kittenfs.app;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import io.kittenfs.access.http.GuardedRoutes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No command lets a key control the terminal, or look like a line of its own. */
class KeysInOutputTest {
  private static final String KEY = "box/a\033[2J" + (char) 0x9b + (char) 0x202e + "\nforged";

  @Test
  void eachCommandMasksThem(@TempDir Path directory) throws IOException {
    try (OneMachine store = new OneMachine(directory.resolve("data"))) {
      store.put(KEY, "value");
      store.put(KEY + "/below", "value");
      String tar = directory.resolve("all.tar").toString();
      for (String command :
          List.of(
              "ls",
              "ls -r",
              "ls -l",
              "ls --json",
              "ls --versions",
              "ls --at 0s",
              "du",
              "stat",
              "diff % kv:",
              "diff --json % kv:",
              "cp --dry-run % kv:copy/",
              "mv --dry-run % kv:copy/",
              "mirror --dry-run % " + directory.resolve("copy"),
              "backup % " + tar,
              "rm --dry-run",
              "rm --yes",
              "ls --deleted",
              "undo --dry-run",
              "undo")) {
        String place = command.equals("stat") ? "kv:" + KEY : "kv:box/";
        int exitCode =
            store.run(
                Splitter.on(' ')
                    .splitToStream(command.contains("%") ? command : command + " %")
                    .map(word -> word.replace("%", place))
                    .toArray(String[]::new));

        assertThat(exitCode).as("%s: %s", command, store.messages()).isLessThan(2);
        assertThat(store.out() + store.messages())
            .as(command)
            .doesNotContainPattern("[\\x1b\\x9b\\x{202e}]|\nforged");
      }
    }
  }

  @Test
  void aBucketThatDoesNotExistGetsAWarning(@TempDir Path directory) throws IOException {
    try (OneMachine store = new OneMachine(directory, Optional.of(GuardedRoutes.SECRET))) {
      store.put("wiki/a", "value");
      for (String bucket : List.of("wiki", "wikki", "Wiki")) {
        assertThat(
                store.run(
                    Map.of("KITTEN_TOKEN", GuardedRoutes.SECRET),
                    ("token create app --bucket " + bucket).split(" ", -1)))
            .isZero();
        assertThat(store.messages().contains("no bucket " + bucket))
            .as(store.messages())
            .isEqualTo(!bucket.equals("wiki"));
      }
    }
  }
}
