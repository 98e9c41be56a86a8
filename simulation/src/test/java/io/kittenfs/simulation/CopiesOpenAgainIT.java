package io.kittenfs.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A copy that cannot be opened is retried, and serves again by itself after a repair. */
class CopiesOpenAgainIT {
  private static final String CANNOT = "copy in disk set 65536 cannot be opened";

  @TempDir private Path directory;

  @Test
  void oneThatWasRepairedServes() throws IOException {
    Scenario.play(
        directory,
        3,
        3,
        test -> {
          test.journal().allowErrors(CANNOT);
          test.fill("before");
          test.stop(0);
          Path database = test.worker(0).disk().copy(Scenario.FIRST_GROUP).resolve("db");
          Path aside = Files.move(database, test.worker(0).disk().data().resolveSibling("aside"));
          Files.createFile(database);
          test.start(0);
          test.await("the problem", () -> test.problems().contains("copies-stopped"));
          assertThat(test.roles(0)).contains("failed");
          test.put("meanwhile", "value");

          Files.delete(database);
          Files.move(aside, database);

          test.await("the end of the problem", () -> test.problems().isEmpty());
          assertThat(test.journal().count(CANNOT)).isEqualTo(1);
          assertThat(test.journal().count("copy in disk set 65536 is open again")).isEqualTo(1);
          test.awaitRest();
          test.kill(1);
          test.assertStoredOn(0);
        });
  }
}
