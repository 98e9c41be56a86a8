package io.kittenfs.app.mirror;

import io.kittenfs.files.Directories;
import io.kittenfs.files.SyncedFile;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** Changes that survive a loss of power, on any file system that a command is given. */
final class DurableFiles {
  private DurableFiles() {}

  /** As {@link SyncedFile#replace}. */
  static void replace(Path file, byte[] content) throws IOException {
    Path next = file.resolveSibling(file.getFileName() + ".next");
    SyncedFile.write(next, content);
    Files.move(next, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    sync(file.toAbsolutePath().getParent());
  }

  /** Only the file system of the machine can open a folder. */
  static void sync(Path folder) throws IOException {
    if (folder.getFileSystem().equals(FileSystems.getDefault())) {
      Directories.sync(folder);
    }
  }
}
