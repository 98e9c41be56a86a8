package io.kittenfs.leveldb;

import com.google.common.collect.ImmutableSet;
import io.kittenfs.files.BootId;
import io.kittenfs.files.Mount;
import io.kittenfs.files.RunningFile;
import io.kittenfs.files.TrialWrite;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds out whether the native engine would probably end the process. It maps its files into
 * memory, where a read error or a full disk is a SIGBUS.
 */
public final class MappingRisks {
  /** File systems that report damage as a read error, and may need space to overwrite a page. */
  private static final ImmutableSet<String> CHECKSUMMING_FILE_SYSTEMS =
      ImmutableSet.of("btrfs", "zfs", "bcachefs");

  /**
   * The free space that opening a database needs, because it writes the rows of a log to a table.
   */
  private static final int FREE_BYTES_NEEDED_TO_OPEN = 48 << 20;

  /** The most bytes of tables that are read as a trial; more would delay the start too long. */
  private static final long MAX_READ_BYTES = 1 << 30;

  private MappingRisks() {}

  /** The risk for the databases in a node's directory; empty if none is known. */
  public static Optional<String> findRiskOfMemoryMapping(Path dataDirectory) {
    if (hasChecksums(dataDirectory)) {
      return Optional.of("this file system reports damage as a read error");
    }
    if (TrialWrite.seemsFull(dataDirectory, FREE_BYTES_NEEDED_TO_OPEN)) {
      return Optional.of("the disk is nearly full");
    }
    try {
      return findRiskInTables(suspectTables(dataDirectory));
    } catch (IOException | UncheckedIOException e) {
      return Optional.of("a file cannot be read: " + e.getMessage());
    }
  }

  private static boolean hasChecksums(Path dataDirectory) {
    return Mount.of(dataDirectory)
        .map(Mount::type)
        .filter(CHECKSUMMING_FILE_SYSTEMS::contains)
        .isPresent();
  }

  /** The tables of the databases whose process has crashed, or that are known to be damaged. */
  private static List<Path> suspectTables(Path dataDirectory) throws IOException {
    List<Path> tables = new ArrayList<>();
    Optional<String> bootId = BootId.read();
    try (Stream<Path> directories =
        Files.find(
            dataDirectory,
            3,
            (path, attributes) -> path.toFile().getName().matches("registry|db(-[0-9]+)?"))) {
      for (Path directory : directories.toList()) {
        RunningFile running = new RunningFile(directory, bootId);
        if ((!running.wasClosed() && !running.indicatesPowerLoss())
            || Files.exists(directory.resolve("DAMAGED"))) {
          tables.addAll(DatabaseFiles.tables(directory).values());
        }
      }
    }
    return tables;
  }

  private static Optional<String> findRiskInTables(List<Path> tables) throws IOException {
    if (tables.stream().mapToLong(table -> table.toFile().length()).sum() > MAX_READ_BYTES) {
      return Optional.of("the last run has crashed or found damage");
    }
    for (Path table : tables) {
      Files.copy(table, OutputStream.nullOutputStream());
    }
    return Optional.empty();
  }
}
