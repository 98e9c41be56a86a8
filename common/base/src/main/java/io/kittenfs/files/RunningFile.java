package io.kittenfs.files;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The file {@code RUNNING} in the directory of a database or log. It exists from opening to a clean
 * close, and contains the boot id. If it is left with another boot id, the system has restarted,
 * perhaps after a power failure; with the same one, only the process ended, and all that it wrote
 * is there. For one thread at a time.
 */
public final class RunningFile {
  private static final String FILE_NAME = "RUNNING";

  /** Stands for an unknown boot; equals no boot id. */
  private static final String UNKNOWN_BOOT_ID = "";

  private final Path file;
  private final Optional<String> bootId;

  /**
   * The file in this directory.
   *
   * @param bootId the current boot id; without one, every missing clean close may be a power
   *     failure
   */
  public RunningFile(Path directory, Optional<String> bootId) {
    this.file = directory.resolve(FILE_NAME);
    this.bootId = bootId;
  }

  /** Whether the power may have been lost while the database or log was last open. */
  public boolean indicatesPowerLoss() throws IOException {
    try {
      String content = Files.readString(file, StandardCharsets.ISO_8859_1);
      return bootId.isEmpty() || !content.equals(bootId.get());
    } catch (NoSuchFileException e) {
      // The last run ended cleanly.
      return false;
    }
  }

  /** Whether the database or log was closed cleanly, or never open. */
  public boolean wasClosed() {
    return Files.notExists(file);
  }

  /** Records durably that the database or log is open. Call this before the first write. */
  public void markOpen() throws IOException {
    SyncedFile.write(file, bootId.orElse(UNKNOWN_BOOT_ID));
  }

  /** Records a clean close. If a power failure undoes that, it costs only a needless check. */
  public void markClosed() throws IOException {
    Files.deleteIfExists(file);
  }

  /**
   * Records that the disk failed, so that the next opening checks as much as after a power failure.
   */
  public void markDiskFailed() throws IOException {
    SyncedFile.write(file, UNKNOWN_BOOT_ID);
  }
}
