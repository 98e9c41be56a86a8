package io.kittenfs.app.serve;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import io.kittenfs.app.disks.DiskTasks;
import io.kittenfs.app.disks.ServerDisks;
import io.kittenfs.app.minio.drives.MinioDrives;
import io.kittenfs.commands.NodeDirectories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Chooses the directory of the store on each volume: the volume itself or, if it is or was a drive
 * of MinIO, a folder in it.
 */
final class StoreDirectories {
  /** The directory of the store on a drive of MinIO. No bucket can have this name. */
  static final String FOLDER = ".kittenfs-data";

  private StoreDirectories() {}

  /**
   * What a volume shows.
   *
   * @param store the directory that the store takes there, if no other volume knows better
   * @param hasStore whether the volume itself is the directory of a store
   * @param listedDisks the directories of the store, by the list that this volume has
   */
  private record Volume(
      Path store,
      boolean hasStore,
      boolean isMinioDrive,
      boolean isUnreadable,
      List<Path> listedDisks) {}

  /**
   * The store's directory on each volume. A failed drive of MinIO that the store never used is left
   * out.
   *
   * @throws IOException if a volume hangs, and no other one shows what the store has there
   */
  static List<Path> chooseOn(
      List<Path> volumes, boolean replacesMinio, DiskTasks tasks, Consumer<String> warnings)
      throws IOException {
    Map<Path, Volume> found =
        tasks.runOnEach(volumes, "is not used", volume -> examine(volume, replacesMinio));
    Set<Path> listed =
        found.values().stream()
            .flatMap(it -> it.listedDisks().stream())
            .collect(Collectors.toSet());
    boolean isBesideMinio = found.values().stream().anyMatch(Volume::isMinioDrive);
    List<Path> all = new ArrayList<>();
    for (Path path : volumes) {
      Path folder = path.resolve(FOLDER);
      Optional<Volume> volume = Optional.ofNullable(found.get(path));
      // Also consult the disk lists on the other volumes, because a drive that is not mounted
      // cannot show which directory the store used on it.
      if (volume.filter(Volume::hasStore).isPresent()
          || listed.contains(path.toAbsolutePath().normalize())) {
        all.add(path);
      } else if (listed.contains(folder.toAbsolutePath().normalize())) {
        all.add(folder);
      } else if (volume.isEmpty()) {
        throw new IOException(
            "The disk " + path + " does not answer, so nothing was started. Check that disk.");
      } else if (!isBesideMinio) {
        all.add(volume.get().store());
      } else if (volume.get().isUnreadable()) {
        warnings.accept(path + " cannot be read, so the store does not use it.");
      } else {
        // Use the folder also on an empty drive: MinIO would mistake the files of the store for
        // buckets.
        all.add(folder);
      }
    }
    return all;
  }

  private static Volume examine(Path volume, boolean replacesMinio) {
    boolean hasStore = hasStore(volume);
    boolean isMinioDrive = replacesMinio && MinioDrives.isDrive(volume);
    Path folder = volume.resolve(FOLDER);
    Path store = !hasStore && (isMinioDrive || Files.isDirectory(folder)) ? folder : volume;
    return new Volume(
        store,
        hasStore,
        isMinioDrive,
        !Files.notExists(volume) && volume.toFile().list() == null,
        hasStore(store) ? ServerDisks.disksListedIn(store) : List.of());
  }

  /** The volume on which a store's directory lies. */
  static Path volumeOf(Path store) {
    return store.endsWith(FOLDER) ? store.toAbsolutePath().getParent() : store;
  }

  private static boolean hasStore(Path directory) {
    return Stream.of("worker/identity.json", "master/registry/CURRENT", "cluster-secret")
        .map(directory::resolve)
        .anyMatch(Files::isRegularFile);
  }

  /** Deletes the files of a store that has stopped, and each directory that is empty then. */
  static void remove(Collection<Path> directories) throws IOException {
    for (Path directory : directories) {
      List<Path> own = new ArrayList<>();
      try (Stream<Path> entries = Files.list(directory)) {
        for (Path entry : entries.toList()) {
          if (NodeDirectories.isOfNode(entry)) {
            own.add(entry);
          }
        }
      }
      for (Path entry : own) {
        MoreFiles.deleteRecursively(entry, RecursiveDeleteOption.ALLOW_INSECURE);
      }
      // The deletion fails for a mount point, and for a directory with other files.
      var _ = directory.toFile().delete();
    }
  }
}
