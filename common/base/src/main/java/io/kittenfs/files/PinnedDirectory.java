package io.kittenfs.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Objects;

/**
 * Remembers the identity of a directory, to detect that its disk was unmounted: the same path then
 * leads elsewhere. Immutable.
 */
public final class PinnedDirectory {
  private final Path path;

  /** Device and inode; null on Windows. */
  private final Object fileKey;

  public PinnedDirectory(Path path) throws IOException {
    this.path = path;
    this.fileKey = fileKeyOf(path);
  }

  private static Object fileKeyOf(Path path) throws IOException {
    return Files.readAttributes(path, BasicFileAttributes.class).fileKey();
  }

  /**
   * Whether the path still leads to the same directory. A disk that only returns errors counts as
   * in place.
   */
  public boolean isInPlace() {
    try {
      return Objects.equals(fileKey, fileKeyOf(path));
    } catch (IOException e) {
      return !(e instanceof NoSuchFileException);
    }
  }

  /** Throws unless the directory is in place. Call this before a write that uses the path. */
  public void requireInPlace() throws IOException {
    if (!isInPlace()) {
      throw new NoSuchFileException(path.toString(), null, "its disk is no longer mounted there");
    }
  }
}
