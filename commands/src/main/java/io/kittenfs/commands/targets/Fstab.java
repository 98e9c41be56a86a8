package io.kittenfs.commands.targets;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import io.kittenfs.files.Mount;
import io.kittenfs.files.TextFile;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** The file systems that a machine is meant to mount. */
record Fstab(Path file) {
  static Fstab of(FileSystem files) {
    return new Fstab(files.getPath("/etc/fstab"));
  }

  /** A mount point in the table that contains a path, and at which nothing is mounted. */
  Optional<Path> unmountedPointOf(Path path) throws IOException {
    if (!Files.isReadable(file)) {
      return Optional.empty();
    }
    Path existing = path;
    while (!Files.exists(existing)) {
      existing = existing.getParent();
    }
    Path real = existing.toRealPath().resolve(existing.relativize(path));
    return TextFile.readLeniently(file)
        .lines()
        .map(Splitter.on(CharMatcher.whitespace()).omitEmptyStrings()::splitToList)
        .filter(fields -> fields.size() > 1 && !fields.getFirst().startsWith("#"))
        .map(fields -> fields.get(1).replace("\\040", " "))
        .filter(point -> point.startsWith("/"))
        .map(file.getFileSystem()::getPath)
        .filter(point -> point.getParent() != null && real.startsWith(point))
        .filter(point -> !Files.exists(point) || isOnDiskOfAncestor(point))
        .findFirst();
  }

  /** Not only the parent counts, since the sandbox of a service puts a tmpfs in its place. */
  private static boolean isOnDiskOfAncestor(Path point) {
    return Stream.iterate(point.getParent(), Objects::nonNull, Path::getParent)
        .map(Mount::of)
        .anyMatch(Mount.of(point)::equals);
  }
}
