package io.kittenfs.commands.restic;

import com.google.common.collect.Streams;
import com.google.common.hash.HashCode;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.function.Predicate;

/** The blobs of a repository, for one backup, restore or removal. Not thread-safe. */
public final class Session implements Closeable {
  private final Repository repository;
  private final Index index;
  private final IndexFiles indexFiles;
  private final Inventory inventory;
  private final PackWriter writer;
  private final BlobReader reader;
  private boolean hasListedPacks;

  private Session(Repository repository, boolean readsMany) throws IOException {
    this.repository = repository;
    index = new Index(repository.around().tempFiles());
    indexFiles = new IndexFiles(repository, index);
    inventory = new Inventory(repository, index);
    writer = new PackWriter(repository, index);
    reader = new BlobReader(repository, index, readsMany, this::listPacksOnce);
  }

  /**
   * Reads the index. List the snapshots before, so that the index has the blobs of all of them.
   *
   * @param readsMany whether many blobs will be read, which are then fetched in blocks
   */
  public static Session open(Repository repository, boolean readsMany) throws IOException {
    Session session = new Session(repository, readsMany);
    try {
      session.indexFiles.load();
      return session;
    } catch (IOException | RuntimeException e) {
      try (session) {
        throw e;
      }
    }
  }

  private void listPacksOnce() throws IOException {
    if (!hasListedPacks) {
      inventory.update();
      hasListedPacks = true;
    }
  }

  /**
   * Finds the packs that are missing or that no index names, and reads some to find damage. The
   * writer then stores damaged blobs again when it gets them. Call this before anything is added.
   */
  public void check(Predicate<HashCode> isPackToRead) throws IOException {
    listPacksOnce();
    for (Index.Pack pack : index.packs()) {
      if (!pack.is(Index.Flag.DAMAGED) && isPackToRead.test(pack.id())) {
        inventory.verify(pack);
      }
    }
  }

  /** The packs that are there, and were found to have wrong bytes. */
  public List<HashCode> damagedPacks() {
    return Streams.stream(index.packs())
        .filter(pack -> pack.is(Index.Flag.DAMAGED) && pack.is(Index.Flag.LISTED))
        .map(Index.Pack::id)
        .toList();
  }

  public BlobReader reader() {
    return reader;
  }

  public PackWriter writer() {
    return writer;
  }

  /**
   * Returns when a snapshot may name any blob that was added or found. Fails if a pack has gone or
   * was cut short during the session, because its blobs may have been taken for stored.
   */
  public void commit() throws IOException {
    writer.flush();
    int knownDamage = index.damagedCopyCount();
    inventory.update();
    if (index.damagedCopyCount() > knownDamage) {
      throw new IOException("Files of the repository were deleted or damaged during the backup.");
    }
    indexFiles.saveNewPacks();
  }

  /** Finds out what these snapshots need. Call {@link #check} first. */
  public Usage usageOf(List<Snapshots.Snapshot> snapshots) throws IOException {
    return Usage.mark(index, reader, snapshots);
  }

  /**
   * Frees the space of all blobs that {@link #usageOf} has not met, and returns about how many
   * bytes that is.
   *
   * @param lock exclusive since before the snapshots were listed
   */
  public long prune(Lock lock) throws IOException {
    return new Prune(repository, index, indexFiles, reader, writer, lock)
        .run(inventory.unreadablePacks());
  }

  @Override
  public void close() throws IOException {
    try (index) {
      writer.close();
    }
  }
}
