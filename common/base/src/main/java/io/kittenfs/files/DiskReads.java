package io.kittenfs.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Distinguishes reads that reach a disk from those that the page cache answers. */
public final class DiskReads {
  private static final String READ_BYTES_LABEL = "read_bytes: ";

  private DiskReads() {}

  /** The bytes that this process has read from disks; -1 where the system does not report them. */
  public static long bytesReadByProcess() {
    try {
      return Files.readAllLines(Path.of("/proc/self/io")).stream()
          .filter(line -> line.startsWith(READ_BYTES_LABEL))
          .mapToLong(line -> Long.parseLong(line.substring(READ_BYTES_LABEL.length())))
          .findAny()
          .orElse(-1);
    } catch (IOException e) {
      return -1;
    }
  }
}
