package io.kittenfs.e2e.cluster;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cluster of the previous release loses no write if slots move while it is upgraded. */
class UpgradeDuringMovesIT {
  @Test
  void slotsMoveFromOldWorkersToNewOnes(@TempDir Path directory) throws Exception {
    new Upgrade(Upgrade.PREVIOUS, directory).whileSlotsMoveFromOldWorkersToNewOnes();
  }
}
