package io.kittenfs.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Distinguishes reads that reach a disk from those that the page cache answers. */
public final class DiskReads {
  private static final String FIELD = "read_bytes: ";

  private DiskReads() {}

  /** The bytes that this process has read from disks; -1 where the system does not report them. */
  public static long ofProcess() {
    try {
      return Files.readAllLines(Path.of("/proc/self/io")).stream()
          .filter(line -> line.startsWith(FIELD))
          .mapToLong(line -> Long.parseLong(line.substring(FIELD.length())))
          .findAny()
          .orElse(-1);
    } catch (IOException e) {
      return -1;
    }
  }
}
