package io.kittenfs.simulation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.Set;

/** The seeds that passed in earlier runs, as lines of a file. Thread-safe. */
final class PassedSeeds {
  private final Optional<Path> file;
  private final Set<String> lines;

  /**
   * @param file empty to remember nothing
   */
  PassedSeeds(Optional<Path> file) throws IOException {
    this.file = file;
    this.lines =
        file.filter(Files::exists).isPresent()
            ? Set.copyOf(Files.readAllLines(file.get()))
            : Set.of();
  }

  boolean contains(long seed) {
    return lines.contains(line(seed));
  }

  synchronized void add(long seed) throws IOException {
    if (file.isPresent()) {
      Files.writeString(
          file.get(), line(seed) + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }
  }

  /** With a word after the number, so that a line that was cut short names no other seed. */
  private static String line(long seed) {
    return "seed " + seed + " passed";
  }
}
