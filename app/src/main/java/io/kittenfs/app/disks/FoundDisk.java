package io.kittenfs.app.disks;

import io.kittenfs.app.home.Home;
import io.kittenfs.files.FileSystems;
import io.kittenfs.model.cluster.Member;
import io.kittenfs.worker.registration.WorkerIdentity;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;

/**
 * The contents of one data directory of {@code kittenfs serve}, as found when the server starts.
 *
 * @param path absolute
 * @param exists whether the directory is there
 * @param hasMaster whether it has the data of a master
 * @param isRemoved whether its worker knows that it was removed from the cluster
 * @param isReplacement whether {@code kittenfs replace-disk} has marked it as the replacement of a
 *     lost disk
 * @param isWritable whether a master could run there
 * @param fileSystem the name of its file system, as {@link FileSystems#fileSystemName} returns it
 */
@RecordBuilder
record FoundDisk(
    Path path,
    boolean exists,
    Optional<DiskList> list,
    Optional<WorkerIdentity.SavedIndexAndView> worker,
    boolean hasMaster,
    boolean hasSecret,
    boolean isRemoved,
    boolean isReplacement,
    boolean isWritable,
    String fileSystem)
    implements FoundDiskBuilder.With {
  /** Reads a directory, which may be missing, and changes nothing. */
  static FoundDisk at(Path path) throws IOException {
    Home home = new Home(path);
    Path worker = path.resolve("worker");
    if (Files.exists(path) && !Files.isDirectory(path)) {
      throw new IOException("it is no directory");
    }
    return new FoundDisk(
        path,
        Files.exists(path),
        DiskList.read(path),
        WorkerIdentity.readSaved(worker),
        Files.exists(path.resolve("master")),
        !home.protectionFacts().isEmpty(),
        WorkerIdentity.wasRemoved(worker),
        ReplaceDisk.hasMarked(path),
        Files.isWritable(nearestExistingPath(path)),
        FileSystems.OF_SYSTEM.fileSystemName(nearestExistingPath(path)));
  }

  FoundDisk unwritable() {
    return withIsWritable(false);
  }

  /**
   * Whether this directory is the disk of an entry. A disk that has lost its list is recognized by
   * its worker.
   */
  boolean matches(DiskList.Entry entry) {
    return id().isPresent()
        ? id().get().equals(entry.id())
        : workerIndex().isPresent() && workerIndex().get().equals(entry.worker());
  }

  /** Whether this directory has the path of an entry, whichever disk is mounted there. */
  boolean isAt(DiskList.Entry entry) {
    return path.equals(Path.of(entry.path()));
  }

  /** The path, or the nearest directory above it that exists. */
  static Path nearestExistingPath(Path path) {
    return Files.exists(path) || path.getParent() == null
        ? path
        : nearestExistingPath(path.getParent());
  }

  /**
   * Whether the directory has no worker data, for example because its disk is new or not mounted.
   */
  boolean isEmpty() {
    return worker.isEmpty();
  }

  Optional<UUID> id() {
    return list.map(DiskList::self);
  }

  Optional<UUID> cluster() {
    return worker.map(saved -> saved.view().cluster());
  }

  Optional<Integer> workerIndex() {
    return worker.map(WorkerIdentity.SavedIndexAndView::index);
  }

  /** Whether the worker of this directory knows that the worker with this index was removed. */
  boolean knowsOfRemoval(int removedWorkerIndex) {
    return worker.stream()
        .flatMap(saved -> saved.view().members().stream())
        .filter(Member::removed)
        .anyMatch(member -> member.index() == removedWorkerIndex);
  }
}
