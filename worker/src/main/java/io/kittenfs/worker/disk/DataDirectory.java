package io.kittenfs.worker.disk;

import io.kittenfs.files.DirectoryLock;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** The choice of the directory in which a worker keeps all its data. Immutable. */
public sealed interface DataDirectory permits DataDirectory.OneDirectory, DirectoryPool {
  /**
   * Locks the directory, creating it when missing.
   *
   * @throws io.kittenfs.error.KittenException CONFLICT when another process uses it, FORBIDDEN when
   *     it cannot be created or written
   * @throws IOException when the disk fails
   */
  DirectoryLock lock() throws IOException;

  /**
   * All directories to choose from, including those that no worker uses. Call this after one is
   * locked.
   */
  List<Path> all() throws IOException;

  /** A directory that belongs to one worker. */
  record OneDirectory(Path path) implements DataDirectory {
    @Override
    public DirectoryLock lock() throws IOException {
      return DirectoryLock.acquire(path);
    }

    @Override
    public List<Path> all() {
      return List.of(path);
    }
  }
}
