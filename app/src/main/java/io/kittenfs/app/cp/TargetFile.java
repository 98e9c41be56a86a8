package io.kittenfs.app.cp;

import io.kittenfs.app.client.CommandFailure;
import io.kittenfs.app.client.Spool;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * Writes a file with the result of GNU cp: an existing one keeps its mode, owner and links, and a
 * pipe or device is written into. A regular file changes only when all of its content has arrived.
 */
final class TargetFile {
  private static final Pattern UNFINISHED = Pattern.compile("\\.kittenfs-[0-9a-f-]{36,64}\\.part");

  /** The bytes of a file. */
  interface Content {
    void writeTo(OutputStream out) throws IOException;
  }

  private TargetFile() {}

  /** Whether a file is from a download that runs, or was killed. */
  static boolean isUnfinished(Path file) {
    return UNFINISHED.matcher(file.getFileName().toString()).matches();
  }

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

  private static Path beside(Path file) {
    return file.resolveSibling(".kittenfs-" + UUID.randomUUID() + ".part");
  }

  /**
   * Deletes a file when the result is closed, or the process ends. Unlike deleteOnExit, keeps
   * nothing in memory.
   */
  private static Closeable temporary(Path part) {
    Thread atExit =
        new Thread(
            () -> {
              boolean unused = part.toFile().delete();
            });
    Runtime.getRuntime().addShutdownHook(atExit);
    return () -> {
      Files.deleteIfExists(part);
      Runtime.getRuntime().removeShutdownHook(atExit);
    };
  }

  private static void create(Path file, Content content) throws IOException {
    Path part = beside(file);
    Closeable cleanup = temporary(part);
    try (cleanup) {
      writeInto(part, content);
      Files.move(part, file, StandardCopyOption.ATOMIC_MOVE);
    }
  }

  private static void replace(Path file, Content content) throws IOException {
    if (!file.getFileSystem().supportedFileAttributeViews().contains("unix")) {
      create(file.toRealPath(), content);
      return;
    }
    Path real = file.toRealPath();
    boolean isBeside = Files.isWritable(real.getParent());
    Path part =
        isBeside
            ? Files.createFile(
                beside(real),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")))
            : Spool.create();
    Closeable cleanup = temporary(part);
    try (cleanup) {
      writeInto(part, content);
      if (!isBeside || !tryToRename(part, file)) {
        writeInto(file, out -> Files.copy(part, out));
      }
    }
  }

  /** Replaces a file in one step, unless that would change its links or its owner. */
  private static boolean tryToRename(Path part, Path file) throws IOException {
    if (Files.isSymbolicLink(file) || !Files.getAttribute(file, "unix:nlink").equals(1)) {
      return false;
    }
    try {
      for (String attribute : List.of("unix:uid", "unix:gid", "posix:permissions")) {
        Files.setAttribute(part, attribute, Files.getAttribute(file, attribute));
      }
      Files.move(part, file, StandardCopyOption.ATOMIC_MOVE);
      return true;
    } catch (FileSystemException e) {
      return false;
    }
  }
}
