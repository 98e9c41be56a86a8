package io.kittenfs.worker.disk;

import com.google.common.collect.ImmutableSet;
import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import io.kittenfs.files.Directories;
import io.kittenfs.files.DirectoryLock;
import io.kittenfs.files.PrivateDirectory;
import io.kittenfs.leveldb.DatabaseFiles;
import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A writable view, on another disk, of a worker's directory that can only be read. It has copies of
 * the small files that change, and links to the tables and the large values. An ordinary worker
 * runs in it, and so can serve reads and give its slots away. While the overlay exists, its data is
 * newer than the directory's.
 */
public record Overlay(Path path, Path data) {
  /**
   * The name of the symbolic link to the worker's directory. All other links of the overlay lead
   * through it, so only this one must change when the disk is mounted elsewhere.
   */
  private static final String ORIGIN_LINK_NAME = "origin";

  private static final ImmutableSet<String> EXCLUDED_FILE_NAMES =
      ImmutableSet.of(
          ORIGIN_LINK_NAME, "LOCK", "native", "cache", "former-copies", SpareInodes.DIRECTORY_NAME);

  /** The overlay of a worker on a disk. It may not exist yet. */
  public static Overlay on(Path disk, int worker, Path workerDirectory) {
    return new Overlay(disk.resolve("overlay-" + worker), workerDirectory);
  }

  public boolean exists() {
    return Files.isDirectory(path);
  }

  /** The overlay's path while it is created or removed. */
  private Path temporaryPath() {
    return path.resolveSibling(path.getFileName() + ".partial");
  }

  /** Creates the overlay atomically. No worker may run in the worker's directory meanwhile. */
  public void create() throws IOException {
    removeTemporaryDirectory();
    try {
      PrivateDirectory.restrict(Files.createDirectory(temporaryPath()));
      fill(temporaryPath(), data);
      Directories.moveInto(temporaryPath(), path);
    } finally {
      removeTemporaryDirectory();
    }
  }

  private void fill(Path copy, Path original) throws IOException {
    List<Path> entries = entries(original);
    // Only finished tables are linked, because LevelDB would write through the link of an
    // unfinished one.
    Set<Path> tables =
        entries.stream().anyMatch(DatabaseFiles::isTable)
            ? Set.copyOf(DatabaseFiles.check(original))
            : Set.of();
    for (Path entry : entries) {
      Path target = copy.resolve(entry.getFileName());
      if (entry.endsWith("blobs") || tables.contains(entry)) {
        Files.createSymbolicLink(
            target,
            copy.relativize(temporaryPath().resolve(ORIGIN_LINK_NAME))
                .resolve(data.relativize(entry)));
      } else if (Files.isDirectory(entry)) {
        fill(Files.createDirectory(target), entry);
      } else if (!DatabaseFiles.isTable(entry)) {
        copy(entry, target);
      }
    }
    Directories.sync(copy);
  }

  /** Points the overlay's links at the worker's directory. Call this before each use. */
  public void linkToWorkerDirectory() throws IOException {
    Files.deleteIfExists(path.resolve(ORIGIN_LINK_NAME));
    Files.createSymbolicLink(path.resolve(ORIGIN_LINK_NAME), data.toAbsolutePath());
  }

  /**
   * Whether the worker's directory has room for the overlay's own files, and this many more bytes.
   */
  public boolean hasRoomToMerge(long extraBytes) {
    return data.toFile().getUsableSpace() >= ownBytesUnder(path.toFile()) + extraBytes;
  }

  /**
   * The total size of the overlay's own files at or below this path, without links. Files that are
   * deleted meanwhile are ignored.
   */
  private static long ownBytesUnder(File file) {
    return Files.isSymbolicLink(file.toPath()) || EXCLUDED_FILE_NAMES.contains(file.getName())
        ? 0
        : file.length()
            + Stream.ofNullable(file.listFiles())
                .flatMap(Stream::of)
                .mapToLong(Overlay::ownBytesUnder)
                .sum();
  }

  /**
   * Copies the overlay's own files back, and removes the overlay. After a failure, the overlay is
   * still complete.
   */
  public void merge() throws IOException {
    try (DirectoryLock from = DirectoryLock.acquire(path);
        DirectoryLock to = DirectoryLock.acquire(data)) {
      copyBack(from.directory(), to.directory());
    }
    remove();
  }

  private static void copyBack(Path overlayDirectory, Path original) throws IOException {
    for (Path entry : entries(overlayDirectory)) {
      Path target = original.resolve(entry.getFileName());
      if (Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)) {
        Directories.requireExisting(original);
        copyBack(entry, Files.createDirectories(target));
      } else if (!Files.isSymbolicLink(entry)) {
        if (DatabaseFiles.isTable(entry)) {
          // An unfinished table of the other engine may have the same number, under another suffix.
          for (String suffix : List.of(".sst", ".ldb")) {
            Files.deleteIfExists(
                original.resolve(MoreFiles.getNameWithoutExtension(entry) + suffix));
          }
        }
        Path next = original.resolve("merging");
        try {
          copy(entry, next);
          Files.move(next, target, StandardCopyOption.ATOMIC_MOVE);
        } finally {
          Files.deleteIfExists(next);
        }
      }
    }
    Directories.sync(original);
  }

  /** Removes the overlay, but nothing that it links to. */
  public void remove() throws IOException {
    removeTemporaryDirectory();
    Directories.moveInto(path, temporaryPath());
    removeTemporaryDirectory();
  }

  private void removeTemporaryDirectory() throws IOException {
    if (Files.exists(temporaryPath())) {
      MoreFiles.deleteRecursively(temporaryPath(), RecursiveDeleteOption.ALLOW_INSECURE);
    }
  }

  private static void copy(Path from, Path to) throws IOException {
    Files.copy(from, to, StandardCopyOption.REPLACE_EXISTING);
    try (FileChannel file = FileChannel.open(to, StandardOpenOption.WRITE)) {
      file.force(true);
    }
  }

  private static List<Path> entries(Path directory) throws IOException {
    try (Stream<Path> all = Files.list(directory)) {
      return all.filter(entry -> !EXCLUDED_FILE_NAMES.contains(entry.getFileName().toString()))
          .toList();
    }
  }
}
