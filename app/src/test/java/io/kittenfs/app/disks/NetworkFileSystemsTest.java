package io.kittenfs.app.disks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kittenfs.app.serve.KittenServer;
import io.kittenfs.app.serve.ServerSettings;
import io.kittenfs.files.Mount;
import io.kittenfs.tasks.SystemScheduler;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** No store begins on a network file system, but one may on a virtual machine's shared folder. */
class NetworkFileSystemsTest {
  private final List<String> warnings = new ArrayList<>();
  @TempDir private Path root;
  private Path share;

  @BeforeEach
  void createShare() throws IOException {
    share = Files.createDirectory(root.resolve("share"));
  }

  private void check(String typeOfShare, Path... directories) throws IOException {
    SystemScheduler scheduler = new SystemScheduler();
    DiskTasks tasks = new DiskTasks(scheduler, warnings::add);
    new ServerDisks(List.of(directories), UUID::randomUUID, tasks, scheduler, warnings::add)
        .checkFileSystems(
            path -> Optional.of(new Mount(path.startsWith(share) ? typeOfShare : "ext4", "any")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"nfs", "nfs4", "cifs", "smb3", "ceph", "fuse.rclone"})
  void aNewStoreIsRefused(String type) {
    Path store = share.resolve("store");

    assertThatThrownBy(() -> check(type, store)).hasMessageContainingAll(type, "No store was");
    assertThatThrownBy(() -> check(type, root.resolve("local"), store))
        .hasMessageStartingWith(store + " is on a network file system");
    assertThat(share).isEmptyDirectory();
  }

  @Test
  void theRefusalBesideMinioNamesTheImport() throws IOException {
    Files.createDirectory(share.resolve(".minio.sys"));

    assertThatThrownBy(() -> check("nfs", share.resolve(".kittenfs-data")))
        .hasMessageEndingWith("--restore " + share);
  }

  @Test
  void anExistingStoreGetsAWarning() throws IOException {
    KittenServer.start(ServerSettings.of(share)).close();

    check("nfs4", share);

    assertThat(warnings).singleElement().asString().contains("network file system (nfs4)");
  }

  @ParameterizedTest
  @CsvSource({
    "ext4, 0",
    "zfs, 0",
    "9p, 0",
    "drvfs, 0",
    "virtiofs, 0",
    "fakeowner, 0",
    "fuse.grpcfuse, 0",
    "vboxsf, 0",
    "fuse.vmhgfs-fuse, 0",
    "fuse.sshfs, 1"
  })
  void localDisksAndSharedFoldersTakeANewStore(String type, int warningCount) throws IOException {
    check(type, share.resolve("store"));

    assertThat(warnings).hasSize(warningCount);
  }
}
