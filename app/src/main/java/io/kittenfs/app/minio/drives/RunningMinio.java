package io.kittenfs.app.minio.drives;

import com.google.common.base.Splitter;
import io.kittenfs.error.KittenException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Finds a MinIO that serves some drives. MinIO locks no file, so only its command line shows that:
 * on Linux, and not from within another container.
 */
final class RunningMinio {
  private RunningMinio() {}

  /** The id of a process that serves one of these drives; empty if none is visible. */
  static Optional<Long> processOn(List<Path> drives) {
    return ProcessHandle.allProcesses()
        .map(ProcessHandle::pid)
        .filter(pid -> serves(Path.of("/proc", pid.toString()), drives))
        .findFirst();
  }

  private static boolean serves(Path process, List<Path> drives) {
    List<String> words;
    try {
      byte[] command = Files.readAllBytes(process.resolve("cmdline"));
      words = Splitter.on('\0').splitToList(new String(command, StandardCharsets.UTF_8));
    } catch (IOException e) {
      // The process has ended, or this system has no such file.
      return false;
    }
    return words.get(0).matches("(.*/)?(minio|silo)[^/]*")
        && words.stream()
            .dropWhile(word -> !word.equals("server"))
            .skip(1)
            .anyMatch(word -> !word.isEmpty() && namesDrive(process, word, drives));
  }

  private static boolean namesDrive(Path process, String argument, List<Path> drives) {
    try {
      return Ellipses.expand(Path.of(argument)).stream()
          .map(named -> asSeenBy(process, named))
          .anyMatch(named -> drives.stream().anyMatch(drive -> isSame(drive, named)));
    } catch (KittenException | InvalidPathException e) {
      // The argument is no directory.
      return false;
    }
  }

  /** A process in a container has its own root, into which only its user and root may look. */
  private static Path asSeenBy(Path process, Path named) {
    if (!named.isAbsolute()) {
      return process.resolve("cwd").resolve(named);
    }
    Path root = process.resolve("root");
    return Files.isDirectory(root) ? root.resolve(named.getRoot().relativize(named)) : named;
  }

  private static boolean isSame(Path drive, Path other) {
    try {
      return Files.isSameFile(drive, other);
    } catch (IOException e) {
      return false;
    }
  }
}
