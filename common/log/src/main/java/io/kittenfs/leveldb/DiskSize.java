package io.kittenfs.leveldb;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The size of the files of a directory. A node reports it every second, and listing a database of
 * many files takes long. So the size is cached while nothing is written, and determined again at
 * every tenth call, since a database also compacts some time after a write. Thread-safe.
 */
final class DiskSize {
  private static final int MAX_CACHED_CALLS = 10;

  private final Path directory;
  private volatile boolean stale = true;
  private int callsSinceRefresh;
  private long bytes;

  DiskSize(Path directory) {
    this.directory = directory;
  }

  /** Notes a write: the next call determines the size again. */
  void markStale() {
    stale = true;
  }

  /** The size in bytes; 0 when it cannot be determined. */
  synchronized long bytes() {
    if (stale || callsSinceRefresh == MAX_CACHED_CALLS) {
      stale = false;
      callsSinceRefresh = 0;
      bytes = sumFileSizes("*");
    }
    callsSinceRefresh++;
    return bytes;
  }

  /** The size of the tables in bytes, determined now. */
  long tableBytes() {
    return sumFileSizes("*.{sst,ldb}");
  }

  private long sumFileSizes(String glob) {
    try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, glob)) {
      long sum = 0;
      for (Path file : files) {
        sum += file.toFile().length();
      }
      return sum;
    } catch (IOException e) {
      return 0;
    }
  }
}
