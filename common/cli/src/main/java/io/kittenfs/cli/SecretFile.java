package io.kittenfs.cli;

import static io.kittenfs.error.KittenException.invalid;

import io.kittenfs.access.ClusterSecret;
import io.kittenfs.error.KittenException;
import io.kittenfs.files.Directories;
import io.kittenfs.files.TextFile;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Set;
import org.slf4j.LoggerFactory;

/** Reads the file with a cluster's secret. Refuses one that other users of the machine may read. */
final class SecretFile {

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
      String text = TextFile.readValue(file);
      if (text.matches("(['\"]).*\\1|KITTEN_[A-Z_]+=.*")) {
        // This is only a warning, because a cluster whose nodes all have this file works, with the
        // whole text as its secret.
        LoggerFactory.getLogger(SecretFile.class)
            .warn(
                "All of {} is the secret, with its quotes or the name of the variable. Servers and clients that lack those are refused",
                file);
      }
      return ClusterSecret.of(text);
    } catch (FileSystemException e) {
      throw invalid("It cannot be read: " + Directories.describeFailure(e) + ".");
    } catch (IOException e) {
      throw invalid("It cannot be read: the disk failed.");
    }
  }

  /**
   * Refuses a file that other users may write, or may read unless it is read-only. Container
   * platforms give a group access to volumes, and mount secrets read-only with a mode that nobody
   * can change. Without POSIX permissions, as on Windows, this is up to the operator.
   */
  private static void requirePrivate(Path file) throws IOException {
    PosixFileAttributeView view = Files.getFileAttributeView(file, PosixFileAttributeView.class);
    Set<PosixFilePermission> mode = view == null ? Set.of() : view.readAttributes().permissions();
    boolean isReadOnly = !mode.contains(PosixFilePermission.OWNER_WRITE) || !Files.isWritable(file);
    if (mode.contains(PosixFilePermission.OTHERS_WRITE)
        || (mode.contains(PosixFilePermission.OTHERS_READ) && !isReadOnly)) {
      throw invalid(
          "Other users of this machine may read it. Run chmod 600 "
              + file
              + " or, on a file system with fixed modes, mount it with file_mode=0600 (CIFS) or fmask=0177 (exFAT), or set KITTEN_CLUSTER_SECRET_FILE to a copy on another disk.");
    }
  }
}
