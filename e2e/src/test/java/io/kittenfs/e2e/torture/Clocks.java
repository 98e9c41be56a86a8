package io.kittenfs.e2e.torture;

import io.kittenfs.e2e.NodeSetup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Wall clocks of nodes that can be set with libfaketime. Steady clocks are not affected. Not
 * thread-safe.
 */
final class Clocks {
  private final Path library;
  private final Path directory;

  /**
   * @param library path of libfaketime
   * @param directory for one file per node with the offset of its clock
   */
  Clocks(Path library, Path directory) {
    this.library = library;
    this.directory = directory;
  }

  /** The path of libfaketime, if it is installed: Debian's package is {@code faketime}. */
  static Optional<Path> library() throws IOException {
    List<Path> places = new ArrayList<>(List.of(Path.of("/usr/lib64"), Path.of("/usr/lib")));
    if (Files.isDirectory(places.get(1))) {
      try (Stream<Path> ofSystems = Files.list(places.get(1))) {
        ofSystems.filter(place -> place.toString().contains("-linux-gnu")).forEach(places::add);
      }
    }
    return places.stream()
        .map(place -> place.resolve("faketime/libfaketime.so.1"))
        .filter(Files::exists)
        .findFirst();
  }

  /** Gives a node its own clock, which is initially right. */
  NodeSetup place(NodeSetup node) throws IOException {
    set(node.name(), Duration.ZERO);
    return node.environment("LD_PRELOAD", library.toString())
        .environment("FAKETIME_TIMESTAMP_FILE", file(node.name()).toString())
        .environment("FAKETIME_CACHE_DURATION", "1")
        .environment("FAKETIME_DONT_FAKE_MONOTONIC", "1")
        // Otherwise every timed wait in Java returns at once, and all its threads spin.
        .environment("FAKETIME_FORCE_MONOTONIC_FIX", "0");
  }

  /** Changes the offset of a node's clock, which takes effect within a second. */
  void set(String node, Duration offset) throws IOException {
    Files.writeString(file(node), String.format("%+ds%n", offset.toSeconds()));
  }

  private Path file(String node) {
    return directory.resolve(node + ".clock");
  }
}
