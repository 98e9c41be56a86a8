package io.kittenfs.leveldb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.kittenfs.files.BootId;
import io.kittenfs.files.RunningFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** After a crash, the native engine gets only tables that can be read. */
class MappingRisksTest {
  @Test
  @EnabledOnOs(OS.LINUX)
  void anUnreadableTableCountsAfterACrash(@TempDir Path data) throws IOException {
    assumeThat(MappingRisks.findRiskOfMemoryMapping(data)).isEmpty();
    Path database = Files.createDirectories(data.resolve("cluster/0/db"));
    Files.writeString(database.resolve("000005.sst"), "rows");
    RunningFile running = new RunningFile(database, BootId.read());
    running.markOpen();
    assertThat(MappingRisks.findRiskOfMemoryMapping(data)).isEmpty();

    Files.createDirectory(database.resolve("000006.sst"));
    assertThat(MappingRisks.findRiskOfMemoryMapping(data))
        .get()
        .asString()
        .contains("cannot be read");

    running.markClosed();
    assertThat(MappingRisks.findRiskOfMemoryMapping(data)).isEmpty();
  }
}
