package io.kittenfs.app.home;

import io.kittenfs.files.Directories;
import io.kittenfs.files.SyncedFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Files that only their owner can read. */
public final class PrivateFile {
  private PrivateFile() {}

  /** Creates or replaces a file atomically and durably, and creates its directory if missing. */
  public static void write(Path file, byte[] content) throws IOException {
    Path directory = file.toAbsolutePath().getParent();
    Directories.create(directory);
    // Java creates temporary files that only their owner can read.
    Path fresh = Files.createTempFile(directory, file.getFileName().toString(), ".new");
    SyncedFile.write(fresh, content);
    Directories.moveInto(fresh, file);
  }
}
