package io.kittenfs.app.disks;

import io.kittenfs.files.SyncedFile;
import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;

/**
 * The file in each directory of a server with several disks. It lists them all, so that any one
 * shows which are missing.
 *
 * @param server equal in all directories of a server
 * @param self the id of this directory's disk
 * @param generation rises with each change, so that a disk that was away is known to be outdated
 * @param master the id of the disk with the master's data
 */
record DiskList(UUID server, UUID self, long generation, UUID master, List<Entry> disks) {
  static final String FILE = "disks.json";

  /**
   * A disk.
   *
   * @param number the number of the disk in its server, from which the ports of its worker are
   *     derived
   * @param path where it was last seen
   * @param worker the index of its worker; null while it has none
   * @param overlayOn the id of the disk that holds the worker's overlay (the directory that takes
   *     its writes while its own disk is read-only); null while there is none
   */
  record Entry(UUID id, int number, String path, Integer worker, UUID overlayOn) {
    Entry withWorker(Integer index) {
      return new Entry(id, number, path, index, overlayOn);
    }

    Entry withOverlayOn(UUID disk) {
      return new Entry(id, number, path, worker, disk);
    }
  }

  DiskList {
    Objects.requireNonNull(server, "server");
    Objects.requireNonNull(self, "self");
    disks = List.copyOf(disks);
  }

  /**
   * Reads the list of a directory. A damaged file counts as missing: the other disks have the list,
   * too.
   */
  static Optional<DiskList> read(Path directory) throws IOException {
    Optional<byte[]> content = SyncedFile.read(directory.resolve(FILE));
    try {
      return content.isEmpty()
          ? Optional.empty()
          : Optional.of(WireJson.read(content.get(), DiskList.class));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  void write(Path directory) throws IOException {
    SyncedFile.replace(directory.resolve(FILE), WireJson.indented(WireJson.write(this)));
  }
}
