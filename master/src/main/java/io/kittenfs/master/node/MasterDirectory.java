package io.kittenfs.master.node;

import io.kittenfs.files.SyncedFile;
import io.kittenfs.master.registry.RegistrySnapshot;
import io.kittenfs.model.cluster.FoundProblem;
import io.kittenfs.model.cluster.ProblemType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The data directory of a master, which remembers whether its registry ever had a cluster.
 * Thread-safe.
 */
final class MasterDirectory {
  private static final Logger LOGGER = LoggerFactory.getLogger(MasterDirectory.class);

  private final Path path;

  /**
   * A file that exists once the registry has had a cluster, and so distinguishes a lost registry
   * from a new one.
   */
  private final Path markerFile;

  private final boolean hadCluster;
  private volatile boolean isMarked;

  MasterDirectory(MasterSettings settings) {
    this.path = settings.data();
    this.markerFile = path.resolve("had-cluster");
    this.isMarked = Files.exists(markerFile);
    this.hadCluster = isMarked && !settings.newCluster();
  }

  /**
   * Whether the registry has lost its cluster, so that only a worker of that cluster may fill it
   * again.
   */
  boolean hasLostCluster(RegistrySnapshot snapshot) {
    return hadCluster && snapshot.view().cluster() == null;
  }

  /**
   * Writes the mark file once the registry has a cluster. A failed write is not repeated until the
   * store is opened again.
   */
  void markIfClusterExists(RegistrySnapshot snapshot) {
    if (!isMarked && snapshot.view().cluster() != null) {
      isMarked = true;
      try {
        SyncedFile.write(
            markerFile, "Without its catalog, this server waits for the disks of its store.\n");
      } catch (IOException e) {
        LOGGER.warn("{} cannot be written: {}", markerFile, e.toString());
      }
    }
  }

  Optional<FoundProblem> problem(RegistrySnapshot registry, boolean hasBadDisk) {
    if (hasBadDisk) {
      return Optional.of(
          new FoundProblem(
              ProblemType.MASTER_DISK,
              FoundProblem.NO_SUBJECT,
              "The disk of "
                  + path.toAbsolutePath()
                  + " is full or has failed, so users, tokens and the list of disks cannot change.",
              "Make room on that disk, or repair it. The server then goes on by itself."));
    }
    return Optional.of(
            new FoundProblem(
                ProblemType.REGISTRY_LOST,
                FoundProblem.NO_SUBJECT,
                "The server has lost its catalog in "
                    + path.toAbsolutePath()
                    + ", and takes no new disks.",
                "Start it with a disk of its store, from which it learns everything. To found a new store without the old objects, delete "
                    + markerFile.toAbsolutePath()
                    + ", and restart the server."))
        .filter(any -> hasLostCluster(registry));
  }
}
