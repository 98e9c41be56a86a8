package io.kittenfs.commands;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Makes temporary files that only their owner can read. The caller deletes each. */
@FunctionalInterface
public interface TempFiles {
  /** Creates an empty file. */
  Path create() throws IOException;

  /** Makes the files in a directory that exists. */
  static TempFiles in(Path directory) {
    return () -> Files.createTempFile(directory, "kittenfs-", null);
  }
}
