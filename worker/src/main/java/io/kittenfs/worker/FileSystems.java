package io.kittenfs.worker;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** What a worker asks about the file system of a directory that exists. */
@FunctionalInterface
public interface FileSystems {
  /** The real ones. */
  FileSystems OF_SYSTEM = directory -> directory.toFile().getUsableSpace();

  /** Its free bytes. */
  long free(Path directory);

  /** Its size in bytes. */
  default long size(Path directory) {
    return directory.toFile().getTotalSpace();
  }

  /** A name that is equal for all its directories, and for no others on this machine. */
  default String name(Path directory) {
    try {
      return directory.getFileSystem().supportedFileAttributeViews().contains("unix")
          ? Files.getAttribute(directory, "unix:dev").toString()
          : Files.getFileStore(directory).toString();
    } catch (IOException e) {
      return directory.toString();
    }
  }
}
