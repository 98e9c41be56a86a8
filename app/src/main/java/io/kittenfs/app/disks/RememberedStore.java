package io.kittenfs.app.disks;

import io.kittenfs.error.KittenException;
import io.kittenfs.files.Directories;
import io.kittenfs.files.SyncedFile;
import io.kittenfs.files.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * A file outside the disks of a server, with the id of its store. A disk that is not mounted looks
 * like a new one, so only this file shows that a store is missing.
 */
public final class RememberedStore {
  private final Path file;
  private final ServerDisks disks;
  private final Consumer<String> warnings;

  public RememberedStore(Path file, ServerDisks disks, Consumer<String> warnings) {
    this.file = file.toAbsolutePath().normalize();
    this.disks = disks;
    this.warnings = warnings;
  }

  /**
   * Refuses directories of which none has the remembered store, unless {@code kittenfs
   * replace-disk} has declared all of them new. Writes nothing.
   *
   * @param isInContainer whether the file goes away with the container, which the user cannot enter
   * @throws KittenException with a message for the user
   */
  public void requireOnDisks(boolean isInContainer) throws IOException {
    Collection<Path> directories = disks.usedDirectoriesByNumber().values();
    if (directories.stream().anyMatch(it -> file.startsWith(it.toAbsolutePath().normalize()))) {
      throw KittenException.invalid(
          file
              + " would be missing together with its disk. Name a file outside the store's directories.");
    }
    if (Files.notExists(file)) {
      return;
    }
    Optional<UUID> found = disks.storeId();
    if (found.isPresent()
        ? remembers(found.get())
        : directories.stream().allMatch(ReplaceDisk::hasMarked)) {
      return;
    }
    throw KittenException.invalid(
        "This server had a store, but finds %s in %s, so nothing was started. Mount its disk. If the store is gone for good, %s, and start again."
            .formatted(
                found.isPresent() ? "another one" : "none",
                directories.stream().map(Path::toString).collect(Collectors.joining(", ")),
                isInContainer ? "remove this container or pod" : "delete " + file));
  }

  private boolean remembers(UUID store) throws IOException {
    return TextFile.readValue(file).equals(store.toString());
  }

  /** Remembers the store. Only warns of a failure, because a container may have no place for it. */
  public void save(UUID store) {
    try {
      if (Files.notExists(file) || !remembers(store)) {
        Directories.create(file.getParent());
        SyncedFile.write(file, store + "\n");
      }
      if (!disks.areSeveral()) {
        Files.deleteIfExists(disks.home().resolve(ReplaceDisk.MARKER));
      }
    } catch (IOException e) {
      warnings.accept(
          file
              + " cannot be written, so this server would mistake a disk that is not mounted for a new store.");
    }
  }
}
