package io.kittenfs.cli;

import static io.kittenfs.error.KittenException.invalid;

import io.kittenfs.error.KittenException;
import io.kittenfs.files.Directories;
import io.kittenfs.files.TextFile;
import io.kittenfs.model.ClusterSecret;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/** Reads the file with a cluster's secret. Refuses one that other users of the machine may read. */
final class SecretFile {
  private static final Set<PosixFilePermission> OWNER_PERMISSIONS =
      EnumSet.of(
          PosixFilePermission.OWNER_READ,
          PosixFilePermission.OWNER_WRITE,
          PosixFilePermission.OWNER_EXECUTE);

  private SecretFile() {}

  /**
   * The secret in a file, without its line end.
   *
   * @throws KittenException INVALID_REQUEST when the file has no valid secret, or cannot be used;
   *     the message continues a sentence about the file
   */
  static ClusterSecret read(Path file) {
    try {
      requirePrivate(file);
      return ClusterSecret.of(TextFile.read(file).strip());
    } catch (FileSystemException e) {
      throw invalid("It cannot be read: " + Directories.why(e) + ".");
    } catch (IOException e) {
      throw invalid("It cannot be read: the disk failed.");
    }
  }

  /** Without POSIX permissions, as on Windows, this is up to the operator. */
  private static void requirePrivate(Path file) throws IOException {
    Optional<PosixFileAttributeView> rights =
        Optional.ofNullable(Files.getFileAttributeView(file, PosixFileAttributeView.class));
    if (rights.isPresent()
        && !OWNER_PERMISSIONS.containsAll(rights.get().readAttributes().permissions())) {
      throw invalid("Other users of this machine may read it. Run chmod 600 " + file);
    }
  }
}
