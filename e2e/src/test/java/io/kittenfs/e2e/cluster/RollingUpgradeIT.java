package io.kittenfs.e2e.cluster;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cluster of the previous release with three copies loses no write while it is upgraded. */
class RollingUpgradeIT {
  @Test
  void everyAnswerIsLinearizable(@TempDir Path directory) throws Exception {
    new Upgrade(Upgrade.PREVIOUS, directory).withThreeCopies();
  }
}
