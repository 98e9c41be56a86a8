package io.kittenfs.worker.registration;

import io.kittenfs.files.PinnedDirectory;
import io.kittenfs.files.SyncedFile;
import io.kittenfs.wire.Releases;
import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * {@code identity.json} in a data directory. After a loss of power it holds the last saved identity
 * or the one before. Used by one thread at a time.
 */
final class IdentityFile {
  private static final String FILE_NAME = "identity.json";
  private static final String REMOVED_MARKER_FILE = "removed";
  private static final String SUPERSEDED_MARKER_FILE = "superseded";

  private final Path directory;

  /** The directory, pinned at the first save; null before that. */
  private PinnedDirectory disk;

  IdentityFile(Path directory) {
    this.directory = directory;
  }

  /**
   * The identity; empty when the directory has none yet.
   *
   * @throws IOException when it cannot be read or is invalid
   */
  Optional<Identity> load() throws IOException {
    Optional<byte[]> content = SyncedFile.read(directory.resolve(FILE_NAME));
    if (content.isEmpty()) {
      if (Files.exists(directory.resolve("own"))) {
        throw new IOException(
            directory
                + " has data, but its "
                + FILE_NAME
                + " is missing. Restore it from a backup of the directory.");
      }
      return Optional.empty();
    }
    Identity identity;
    try {
      identity = WireJson.read(content.get(), Identity.class);
    } catch (IOException e) {
      throw new IOException(
          FILE_NAME
              + " in the data directory is damaged. Restore it from a backup of the directory.",
          e);
    }
    Releases.requireReadable(identity.formatVersion());
    return Optional.of(identity);
  }

  /** Whether the worker of this directory was removed from its cluster. */
  static boolean wasRemoved(Path directory) {
    return Files.exists(directory.resolve(REMOVED_MARKER_FILE));
  }

  /** Notes that the worker was removed from its cluster. */
  void markRemoved() throws IOException {
    SyncedFile.write(
        directory.resolve(REMOVED_MARKER_FILE),
        "This disk was removed from its store. Its directory is no longer needed.\n");
  }

  boolean isSuperseded() {
    return Files.exists(directory.resolve(SUPERSEDED_MARKER_FILE));
  }

  /** Notes that the master knows a later start of this directory. */
  void markSuperseded() throws IOException {
    SyncedFile.write(
        directory.resolve(SUPERSEDED_MARKER_FILE),
        """
        This directory is older than the last start of its server, so its copies will be
        replaced. Delete this file only if all disks were restored to the same moment.
        """);
  }

  void unmarkSuperseded() throws IOException {
    Files.deleteIfExists(directory.resolve(SUPERSEDED_MARKER_FILE));
  }

  /** Replaces the identity, durably when this returns. */
  void save(Identity identity) throws IOException {
    if (disk == null) {
      disk = new PinnedDirectory(Files.createDirectories(directory));
    }
    disk.requireInPlace();
    SyncedFile.replace(directory.resolve(FILE_NAME), WireJson.write(identity));
  }
}
