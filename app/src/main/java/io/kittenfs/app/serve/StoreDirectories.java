package io.kittenfs.app.serve;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import io.kittenfs.app.disks.ServerDisks;
import io.kittenfs.app.minio.drives.MinioDrives;
import io.kittenfs.commands.NodeDirectories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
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
   * The store's directory on each volume. A failed drive of MinIO that the store never used is left
   * out.
   */
  static List<Path> chooseOn(List<Path> volumes, boolean replacesMinio, Consumer<String> warnings) {
    Set<Path> listed =
        volumes.stream()
            .map(it -> chooseOn(it, replacesMinio))
            .filter(StoreDirectories::hasStore)
            .flatMap(store -> ServerDisks.disksListedIn(store).stream())
            .collect(Collectors.toSet());
    boolean isBesideMinio = replacesMinio && volumes.stream().anyMatch(MinioDrives::isDrive);
    List<Path> all = new ArrayList<>();
    for (Path volume : volumes) {
      Path folder = volume.resolve(FOLDER);
      // Also consult the disk lists on the other volumes, because a drive that is not mounted
      // cannot show which directory the store used on it.
      if (hasStore(volume) || listed.contains(volume.toAbsolutePath().normalize())) {
        all.add(volume);
      } else if (listed.contains(folder.toAbsolutePath().normalize())) {
        all.add(folder);
      } else if (!isBesideMinio) {
        all.add(chooseOn(volume, replacesMinio));
      } else if (Files.notExists(volume) || volume.toFile().list() != null) {
        // Use the folder also on an empty drive: MinIO would mistake the files of the store for
        // buckets.
        all.add(folder);
      } else {
        warnings.accept(volume + " cannot be read, so the store does not use it.");
      }
    }
    return all;
  }

  private static Path chooseOn(Path volume, boolean replacesMinio) {
    return !hasStore(volume)
            && (Files.isDirectory(volume.resolve(FOLDER))
                || (replacesMinio && MinioDrives.isDrive(volume)))
        ? volume.resolve(FOLDER)
        : volume;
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
      boolean unused = directory.toFile().delete();
    }
  }
}
