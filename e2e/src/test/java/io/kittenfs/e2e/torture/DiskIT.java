package io.kittenfs.e2e.torture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kittenfs.files.SyncedFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The disks of the torture test lose unsynced data and fill up as real ones do. */
class DiskIT {
  @TempDir private Path directory;

  @BeforeEach
  void requireRoot() throws IOException {
    assumeTrue(Means.hasDisks(directory), "needs root, to mount a file as a disk");
  }

  @Test
  void whatWasNotSyncedIsGoneWithThePower() throws IOException {
    try (Disk disk = Disk.create(directory, "disk")) {
      Path data = Files.createDirectory(disk.data());
      SyncedFile.write(data.resolve("synced"), "there");
      Files.writeString(data.resolve("written"), "in memory");
      disk.losePower();

      assertThat(data.resolve("synced")).hasContent("there");
      assertThat(data.resolve("written")).doesNotExist();
    }
  }

  @Test
  void aFullOneTakesNothingUntilItIsFreed() throws IOException {
    try (Disk disk = Disk.create(directory, "disk")) {
      Path data = Files.createDirectory(disk.data());
      disk.fill();
      assertThatThrownBy(() -> Files.write(data.resolve("more"), new byte[100_000]))
          .isInstanceOf(IOException.class);
      disk.free();
      disk.losePower();
      Files.write(data.resolve("more"), new byte[100_000]);
    }
  }
}
