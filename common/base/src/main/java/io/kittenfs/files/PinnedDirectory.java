package io.kittenfs.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Objects;

/**
 * A directory as it is now. After its disk is unmounted, the same path leads elsewhere. Immutable.
 */
public final class PinnedDirectory {
  private final Path path;

  /** Device and inode; null on Windows. */
  private final Object key;

  public PinnedDirectory(Path path) throws IOException {
    this.path = path;
    this.key = keyOf(path);
  }

  private static Object keyOf(Path path) throws IOException {
    return Files.readAttributes(path, BasicFileAttributes.class).fileKey();
  }

  /** Whether its path still leads to it. A disk that only fails is still in place. */
  public boolean isInPlace() {
    try {
      return Objects.equals(key, keyOf(path));
    } catch (IOException e) {
      return !(e instanceof NoSuchFileException);
    }
  }

  /** Throws unless it is in place. Call it before a write by its path. */
  public void require() throws IOException {
    if (!isInPlace()) {
      throw new NoSuchFileException(path.toString(), null, "its disk is no longer mounted there");
    }
  }
}
