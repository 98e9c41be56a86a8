package io.kittenfs.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Queries the file system that holds an existing directory: its free space, size and identity, and
 * whether it accepts writes.
 */
@FunctionalInterface
public interface FileSystems {
  /** Asks the operating system. */
  FileSystems OF_SYSTEM = directory -> directory.toFile().getUsableSpace();

  /** The free bytes of the directory's file system. */
  long freeBytes(Path directory);

  /** The size of the directory's file system, in bytes. */
  default long totalBytes(Path directory) {
    return directory.toFile().getTotalSpace();
  }

  /**
   * Tests the disk by writing, syncing and removing a file in the directory; see {@link
   * TrialWrite#run}.
   */
  default void tryWrite(Path directory, int bytes) throws IOException {
    TrialWrite.run(directory, bytes);
  }

  /**
   * Tests the disk by opening an existing file for writing, without writing to it; see {@link
   * TrialWrite#openWithoutWriting}.
   */
  default void tryOpen(Path file) throws IOException {
    TrialWrite.openWithoutWriting(file);
  }

  /**
   * The name of the btrfs or ZFS pool whose free space a mount shares with other mounts; empty for
   * other types of file system.
   */
  static Optional<String> sharedPoolName(String type, String source) {
    return switch (type) {
      case "btrfs" -> Optional.of(source);
      case "zfs" -> Optional.of(source.replaceFirst("/.*", ""));
      default -> Optional.empty();
    };
  }

  /**
   * A name that is equal for the directories of this machine that share their free space, and for
   * no others.
   */
  default String fileSystemName(Path directory) {
    return Mount.of(directory)
        .flatMap(mount -> sharedPoolName(mount.type(), mount.source()))
        .orElseGet(() -> device(directory));
  }

  private static String device(Path directory) {
    try {
      return directory.getFileSystem().supportedFileAttributeViews().contains("unix")
          ? Files.getAttribute(directory, "unix:dev").toString()
          : Files.getFileStore(directory).toString();
    } catch (IOException e) {
      return directory.toString();
    }
  }
}
