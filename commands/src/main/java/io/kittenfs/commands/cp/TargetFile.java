package io.kittenfs.commands.cp;

import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.PartFile;
import io.kittenfs.commands.Spool;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Writes a file with the result of GNU cp: an existing one keeps its mode, owner and links, and a
 * pipe or device is written into. A regular file changes only when all of its content has arrived.
 */
public final class TargetFile {
  /** The bytes of a file. */
  interface Content {
    void writeTo(OutputStream out) throws IOException;
  }

  private TargetFile() {}

  static void write(Path file, Content content) throws IOException {
    if (!Files.exists(file)) {
      if (Files.isSymbolicLink(file)) {
        throw new CommandFailure("not writing through the dangling link " + file);
      }
      create(file, content);
    } else if (!Files.isRegularFile(file)) {
      writeInto(file, content);
    } else if (Files.isWritable(file)) {
      replace(file, content);
    } else {
      throw new AccessDeniedException(file.toString());
    }
  }

  private static void writeInto(Path file, Content content) throws IOException {
    try (OutputStream out = Files.newOutputStream(file)) {
      content.writeTo(out);
    }
  }

  private static void create(Path file, Content content) throws IOException {
    try (PartFile part = new PartFile(file.toAbsolutePath().getParent(), false)) {
      content.writeTo(part.out());
      part.moveTo(file);
    }
  }

  private static void replace(Path file, Content content) throws IOException {
    Path real = file.toRealPath();
    if (!hasUnixAttributes(file)) {
      create(real, content);
    } else if (Files.isWritable(real.getParent())) {
      try (PartFile part = new PartFile(real.getParent(), true)) {
        content.writeTo(part.out());
        if (!tryToRename(part, file)) {
          writeInto(file, out -> Files.copy(part.path(), out));
        }
      }
    } else {
      Path spool = Spool.create();
      try {
        writeInto(spool, content);
        writeInto(file, out -> Files.copy(spool, out));
      } finally {
        Files.deleteIfExists(spool);
      }
    }
  }

  /** Replaces a file in one step, unless that would change its links or its owner. */
  private static boolean tryToRename(PartFile part, Path file) throws IOException {
    if (Files.isSymbolicLink(file)
        || hasHardLinks(file)
        || !tryToCopyPermissionsAndOwner(file, part.path())) {
      return false;
    }
    try {
      part.moveTo(file);
      return true;
    } catch (FileSystemException e) {
      return false;
    }
  }

  /** Whether a file has more than one hard link. False if the file system does not report that. */
  public static boolean hasHardLinks(Path file) throws IOException {
    return hasUnixAttributes(file) && !Files.getAttribute(file, "unix:nlink").equals(1);
  }

  /** Gives a file the mode, group and owner of another; false if it did not get all. */
  public static boolean tryToCopyPermissionsAndOwner(Path from, Path to) throws IOException {
    if (!hasUnixAttributes(from)) {
      return false;
    }
    try {
      for (String attribute : List.of("posix:permissions", "posix:group", "posix:owner")) {
        Files.setAttribute(to, attribute, Files.getAttribute(from, attribute));
      }
      return true;
    } catch (FileSystemException e) {
      return false;
    }
  }

  private static boolean hasUnixAttributes(Path file) {
    return file.getFileSystem().supportedFileAttributeViews().contains("unix");
  }
}
