package io.kittenfs.app.cp;

import io.kittenfs.app.client.PartFile;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;

/** Removes what killed downloads have left, once in each folder. Thread-safe. */
final class Leftovers {
  private final Set<Path> cleared = new HashSet<>();

  /** Call it before each write. */
  synchronized void removeBeside(Path file) {
    Path folder = file.toAbsolutePath().getParent();
    if (folder != null && cleared.add(folder)) {
      PartFile.removeAbandoned(folder);
    }
  }
}
