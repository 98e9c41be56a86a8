package io.kittenfs.files;

import com.google.common.base.Ascii;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/** Changes of directories that survive a loss of power. Safe for many threads. */
public final class Directories {
  private static final boolean CAN_SYNC = java.io.File.separatorChar == '/';

  private Directories() {}

  /**
   * Syncs a directory, so that its entries survive a power failure. Does nothing on Windows, which
   * cannot sync a directory and whose file system orders such changes itself, or on an in-memory
   * file system.
   */
  public static void sync(Path directory) throws IOException {
    if (CAN_SYNC && directory.getFileSystem().equals(FileSystems.getDefault())) {
      try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
        channel.force(true);
      }
    }
  }

  /** Creates this directory with its parents, and syncs its name, unless it is there. */
  public static void create(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      Files.createDirectories(directory);
      Path parent = directory.toAbsolutePath().getParent();
      if (parent != null) {
        sync(parent);
      }
    }
  }

  /**
   * The failure of a node whose directory, given by a flag, cannot be created or used: FORBIDDEN
   * when only another value of the flag helps, UNAVAILABLE when its disk may not be mounted yet.
   *
   * @param messageSubject the subject of the message, such as "The data directory"
   * @param flag the flag that names the directory
   */
  public static KittenException unusableError(
      String messageSubject, Path directory, String flag, FileSystemException cause) {
    String where = directory.toString().equals(cause.getFile()) ? "" : " (" + cause.getFile() + ")";
    return new KittenException(
        isNoDirectory(cause) ? ErrorCode.FORBIDDEN : ErrorCode.UNAVAILABLE,
        messageSubject
            + " "
            + directory
            + " cannot be used: "
            + describeFailure(cause)
            + where
            + ". The user that runs this server must be able to create and change files"
            + " there: change its owner or mode, or choose another directory with "
            + flag
            + ".",
        cause);
  }

  /** Why the system refuses a path, in words. */
  public static String describeFailure(FileSystemException refusal) {
    if (refusal instanceof AccessDeniedException) {
      return "permission denied";
    }
    if (isNoDirectory(refusal)) {
      return "not a directory";
    }
    if (refusal instanceof NoSuchFileException) {
      return "no such directory";
    }
    String reason = refusal.getReason();
    return reason == null ? "the system refuses it" : Ascii.toLowerCase(reason);
  }

  /** Whether the path is not a directory, which neither a restart nor a mount changes. */
  public static boolean isNoDirectory(FileSystemException refusal) {
    return refusal instanceof FileAlreadyExistsException
        || refusal instanceof NotDirectoryException;
  }

  /** Moves a file whose content is synced to its final name, durably, in one step. */
  public static void moveInto(Path file, Path target) throws IOException {
    Files.move(file, target, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    sync(target.toAbsolutePath().getParent());
  }

  /**
   * Returns the directory, or throws if it does not exist. Its disk may then be unmounted, so
   * nothing may be created below that path.
   */
  @CanIgnoreReturnValue
  public static Path requireExisting(Path directory) throws FileSystemException {
    if (!Files.isDirectory(directory)) {
      throw new FileSystemException(directory.toString(), null, "this directory is gone");
    }
    return directory;
  }
}
