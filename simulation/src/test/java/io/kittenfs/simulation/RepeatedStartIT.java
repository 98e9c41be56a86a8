package io.kittenfs.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A worker that fails in the middle of opening its copies tries again, and keeps those that are
 * open.
 */
class RepeatedStartIT {
  private static final int LAST_GROUP = Scenario.FIRST_GROUP + 2;

  @TempDir private Path directory;

  @Test
  void afterMemoryRanOut() throws IOException {
    Scenario.play(
        directory,
        3,
        3,
        test -> {
          test.fill("first");
          test.stop(0);
          Host worker = test.worker(0);
          Files.writeString(
              worker.disk().copy(LAST_GROUP).resolve("QUARANTINE"), "db\nIt is damaged.");
          test.journal().allowErrors("Java heap space");

          worker.start();
          worker.process().failToStart("resync-group-" + LAST_GROUP);

          test.awaitRoles(0, "leader", "follower");
          assertThat(test.journal().count("Java heap space")).isEqualTo(1);
          assertThat(test.journal().count("cannot be opened")).isZero();
          test.awaitRest();
          test.kill(1);
          test.assertStoredOn(0);
        });
  }
}
