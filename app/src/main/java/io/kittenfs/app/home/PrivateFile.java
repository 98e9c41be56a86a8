package io.kittenfs.app.home;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** Files that only their owner can read. */
public final class PrivateFile {
  private PrivateFile() {}

  /** Creates or replaces a file atomically, and creates its directory if missing. */
  public static void write(Path file, byte[] content) throws IOException {
    Path directory = file.toAbsolutePath().getParent();
    Files.createDirectories(directory);
    // Java creates temporary files that only their owner can read.
    Path fresh = Files.createTempFile(directory, file.getFileName().toString(), ".new");
    Files.write(fresh, content);
    Files.move(fresh, file, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
  }
}
