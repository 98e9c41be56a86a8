package io.kittenfs.commands.restic;

import com.google.common.hash.HashCode;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Compares an {@link Index} with the packs that the storage has. Not thread-safe. */
final class Inventory {
  private final Repository repository;
  private final Index index;

  /** The packs that no index file names, and whose own header cannot be read. */
  private final Set<HashCode> unreadablePacks = new LinkedHashSet<>();

  Inventory(Repository repository, Index index) {
    this.repository = repository;
    this.index = index;
  }

  /**
   * Lists the packs. Marks those that are missing as damaged, checks those with a wrong size, and
   * adds the unknown ones to the index.
   */
  void update() throws IOException {
    index.packs().forEach(pack -> pack.set(Index.Flag.LISTED, false));
    repository.storage().list(Repository.PACKS, this::note);
    for (Index.Pack pack : index.packs()) {
      if (!pack.is(Index.Flag.LISTED)) {
        markAsMissing(pack);
      }
    }
  }

  private void note(String path, long size) throws IOException {
    Optional<HashCode> id =
        Repository.idIn(path).filter(it -> Repository.pathOf(Repository.PACKS, it).equals(path));
    if (id.isEmpty() || unreadablePacks.contains(id.get())) {
      return;
    }
    Optional<Index.Pack> known = index.pack(id.get());
    if (known.isPresent()) {
      known.get().set(Index.Flag.LISTED, true);
      if (PackHeader.packSize(known.get().blobs()) != size) {
        verify(known.get());
      }
      return;
    }
    Optional<List<Blob>> blobs = PackHeader.read(repository, id.get(), size);
    if (blobs.isPresent()) {
      index.add(id.get(), blobs.get(), Index.NO_FILE).set(Index.Flag.LISTED, true);
    } else {
      unreadablePacks.add(id.get());
    }
  }

  private static void markAsMissing(Index.Pack pack) {
    pack.copies().forEach(copy -> copy.mark(Index.Flag.DAMAGED));
  }

  /** Reads a pack, and marks it and those of its blobs that are damaged. */
  void verify(Index.Pack pack) throws IOException {
    try (Buffer file = repository.newBuffer()) {
      repository.storage().read(pack.path(), Optional.empty(), file);
      if (Repository.idOf(file.bytes()).equals(pack.id())) {
        return;
      }
      pack.set(Index.Flag.DAMAGED, true);
      for (Index.Copy copy : pack.copies()) {
        Blob blob = copy.blob();
        if (!repository.key().isAuthentic(file.bytes().slice(blob.offset(), blob.length()))) {
          copy.mark(Index.Flag.DAMAGED);
        }
      }
    } catch (NoSuchFileException e) {
      markAsMissing(pack);
    }
  }

  Set<HashCode> unreadablePacks() {
    return unreadablePacks;
  }
}
