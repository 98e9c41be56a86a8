package io.kittenfs.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Identifies the current boot of the system: each start of Linux has its own id. */
public final class BootId {
  private static final Path LINUX_BOOT_ID_FILE = Path.of("/proc/sys/kernel/random/boot_id");

  private BootId() {}

  /** The id of the current boot; empty where the system has none. */
  public static Optional<String> read() {
    try {
      return Optional.of(Files.readString(LINUX_BOOT_ID_FILE).strip());
    } catch (IOException e) {
      // Only Linux has this.
      return Optional.empty();
    }
  }
}
