package io.kittenfs.e2e.cluster;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No write is lost in an upgrade from a build before 1.0.0, or in one during moves of slots. */
class OtherUpgradesIT {
  @TempDir private Path directory;

  @Test
  void withThreeCopies() throws Exception {
    new Upgrade("3694abe5", directory).withThreeCopies();
  }

  @ParameterizedTest
  @ValueSource(strings = {"3694abe5", "d9ff3631"})
  void whileSlotsMoveFromOldWorkersToNewOnes(String commit) throws Exception {
    new Upgrade(commit, directory).whileSlotsMoveFromOldWorkersToNewOnes();
  }
}
