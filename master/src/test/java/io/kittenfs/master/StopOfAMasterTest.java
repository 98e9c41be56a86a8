package io.kittenfs.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.http.settings.HttpSettings;
import io.kittenfs.http.settings.ImportState;
import io.kittenfs.http.settings.S3Settings;
import io.kittenfs.leveldb.TestEngine;
import io.kittenfs.log.Fsync;
import io.kittenfs.master.health.BackupReports;
import io.kittenfs.master.membership.MasterTimes;
import io.kittenfs.master.node.MasterSettings;
import io.kittenfs.master.standby.JoinSettings;
import io.kittenfs.model.cluster.SlotTable;
import io.kittenfs.tls.TlsFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** When a part of a master fails to stop, the other parts are closed anyway. */
class StopOfAMasterTest {
  @TempDir Path directory;

  private MasterServer start() throws IOException {
    return MasterServer.start(
        new MasterSettings(
            // An interrupted stop may wait for threads as long as these settings let it.
            new HttpSettings(
                "127.0.0.1",
                0,
                Set.of(),
                Duration.ofSeconds(30),
                Duration.ofSeconds(1),
                Duration.ZERO,
                Optional.empty(),
                false,
                TlsFiles.NONE,
                S3Settings.DEFAULT,
                Optional.empty(),
                ImportState.NONE),
            directory,
            TestEngine.choice(),
            Fsync.OFF,
            0,
            MasterTimes.DEFAULT.withGrace(Duration.ZERO),
            false,
            true,
            MasterSettings.REPLACE_AFTER,
            OptionalInt.empty(),
            SlotTable.SLOTS,
            MasterSettings.KEEP_DELETED,
            JoinSettings.NONE,
            BackupReports.NONE),
        InstantSource.system());
  }

  @Test
  void anInterruptedStopGivesTheDirectoryFree() throws IOException {
    MasterServer first = start();
    Thread.currentThread().interrupt();
    try {
      first.close();
    } catch (IOException | RuntimeException e) {
      // The exception does not matter, only what is left behind.
    }
    // Clears the interrupt, unless Jetty or the log already did.
    var _ = Thread.interrupted();

    MasterServer second = start();
    assertThat(second.url()).startsWith("http://127.0.0.1:");
    second.close();
  }
}
