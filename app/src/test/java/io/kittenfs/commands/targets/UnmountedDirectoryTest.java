package io.kittenfs.commands.targets;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.io.ByteSource;
import com.google.common.io.MoreFiles;
import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import io.kittenfs.commands.restic.Storage;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The mount point of a missing disk is not filled, and does not pass for an empty repository. */
class UnmountedDirectoryTest {
  private static final ByteSource BYTES = ByteSource.wrap(new byte[] {1});

  private final FileSystem files = Jimfs.newFileSystem(Configuration.unix());

  @BeforeEach
  void makeMountPoint() throws IOException {
    Files.createDirectories(files.getPath("/mnt/usb disk"));
    write(
        "/etc/fstab",
        """
        /dev/sda1 / ext4 defaults 0 1
        #/dev/sdc1 /srv ext4 defaults 0 2
        /swap none swap sw 0 0
        /dev/sdb1\t/mnt/usb\\040disk  ext4 nofail 0 2
        """);
    write("/proc/self/mountinfo", "1 1 8:1 / / rw - ext4 /dev/sda1 rw\n");
  }

  @AfterEach
  void close() throws IOException {
    files.close();
  }

  private void write(String path, String text) throws IOException {
    Files.createDirectories(files.getPath(path).getParent());
    Files.writeString(files.getPath(path), text);
  }

  private Optional<Path> unmountedPointOf(String path) throws IOException {
    return Fstab.of(files).unmountedPointOf(files.getPath(path));
  }

  @ParameterizedTest
  @ValueSource(strings = {"/mnt/usb disk", "/mnt/usb disk/backups", "/link/backups"})
  void makesNoRepositoryBelowAnEmptyMountPoint(String path) throws IOException {
    Files.createSymbolicLink(files.getPath("/link"), files.getPath("/mnt/usb disk"));

    assertThatThrownBy(new DirectoryStorage(files.getPath(path), _ -> {})::prepare)
        .hasMessageStartingWith("/mnt/usb disk is not mounted");
    assertThat(files.getPath("/mnt/usb disk")).isEmptyDirectory();
  }

  @Test
  void acceptsAMountedDiskAndOtherPaths() throws IOException {
    assertThat(unmountedPointOf("/srv/backups")).isEmpty();
    assertThat(unmountedPointOf("/mnt/usb disk 2/backups")).isEmpty();

    write(
        "/proc/self/mountinfo",
        """
        1 1 8:1 / / rw - ext4 /dev/sda1 rw
        2 1 8:17 / /mnt/usb\\040disk rw - ext4 /dev/sdb1 rw
        """);
    assertThat(unmountedPointOf("/mnt/usb disk/backups")).isEmpty();
  }

  @Test
  void makesNoMissingParent() {
    assertThatThrownBy(new DirectoryStorage(files.getPath("/media/disk/backups"), _ -> {})::prepare)
        .hasMessageStartingWith("/media/disk is missing");
    assertThat(files.getPath("/media")).doesNotExist();
  }

  @Test
  void failsWhenTheDiskLeavesDuringARun(@TempDir Path directory) throws IOException {
    Path root = directory.resolve("disk");
    Storage storage = new DirectoryStorage(root, _ -> {});
    storage.prepare();
    storage.write(Storage.CONFIG, BYTES);
    storage.write("data/00/pack", BYTES);

    Files.move(root, directory.resolve("elsewhere"));
    Files.createDirectory(root);

    assertThatThrownBy(() -> storage.write("data/01/pack", BYTES)).hasMessageContaining("is gone");
    assertThatThrownBy(() -> storage.list("snapshots", (_, _) -> {}))
        .hasMessageContaining("is gone");
    assertThatThrownBy(() ->
            storage.read(
                "data/00/pack", Optional.empty(), MoreFiles.asByteSink(directory.resolve("copy"))))
        .isNotInstanceOf(NoSuchFileException.class)
        .hasMessageContaining("is gone");
    assertThat(root).isEmptyDirectory();
  }
}
