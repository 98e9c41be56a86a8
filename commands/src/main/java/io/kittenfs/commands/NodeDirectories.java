package io.kittenfs.commands;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Recognizes the files of nodes, running or not. No client command writes or deletes them. */
public final class NodeDirectories {
  /** The directory of a store if the command names none. */
  public static final String DEFAULT = "kittenfs-data";

  /** The name of a directory in {@code data}: the role and the port of its node. */
  public static final Pattern NODE_DIRECTORY_NAME = Pattern.compile("(master|worker)-([0-9]{1,5})");

  /**
   * The names of the files and folders that {@code serve} or {@code up} keeps in its directory,
   * apart from the data directories of the master and the worker.
   */
  private static final Set<String> HOME_ENTRIES =
      Set.of("cluster-secret", "tokens-required", "disks.json", "tls", "data", "run", "logs");

  private NodeDirectories() {}

  /** Fails if this path, which may be missing, belongs to a node. Follows links. */
  public static void requireOutside(Path path) throws IOException {
    Optional<Path> owner = find(path);
    if (owner.isPresent()) {
      throw new CommandFailure(
          owner.get() + " belongs to a KittenFS server, and no command changes it.");
    }
  }

  /**
   * Whether this path is, or lies within, a file or directory of a node. {@link #requireOutside}
   * fails for such a path.
   */
  public static boolean containsPath(Path path) throws IOException {
    return find(path).isPresent();
  }

  private static Optional<Path> find(Path path) throws IOException {
    Path wanted = path.toAbsolutePath();
    Path existing = wanted;
    while (existing != null && !Files.exists(existing)) {
      existing = existing.getParent();
    }
    // A pipe or a device has no real path, and belongs to no node.
    if (existing == null || !(Files.isDirectory(existing) || Files.isRegularFile(existing))) {
      return Optional.empty();
    }
    Path real = existing.toRealPath().resolve(existing.relativize(wanted)).normalize();
    for (Path part = real; part != null; part = part.getParent()) {
      if (isOfNode(part)) {
        return Optional.of(part);
      }
    }
    return Optional.empty();
  }

  /** Whether this file or directory itself belongs to a node. Its parents are not examined. */
  public static boolean isOfNode(Path path) throws IOException {
    Path parent = path.toAbsolutePath().getParent();
    return isDataOfNode(path)
        || (parent != null
            && HOME_ENTRIES.contains(path.getFileName().toString())
            && isHome(parent));
  }

  private static boolean isDataOfNode(Path directory) {
    return Files.exists(directory.resolve("LOCK"))
        && Stream.of("registry", "identity.json", "own")
            .anyMatch(name -> Files.exists(directory.resolve(name)));
  }

  private static boolean isHome(Path directory) throws IOException {
    if (isDataOfNode(directory.resolve("master")) || isDataOfNode(directory.resolve("worker"))) {
      return true;
    }
    if (!Stream.of("run", "logs", "data").map(directory::resolve).allMatch(Files::isDirectory)) {
      return false;
    }
    try (Stream<Path> nodes = Files.list(directory.resolve("data"))) {
      return nodes.anyMatch(it ->
          NODE_DIRECTORY_NAME.matcher(it.getFileName().toString()).matches() && isDataOfNode(it));
    }
  }
}
