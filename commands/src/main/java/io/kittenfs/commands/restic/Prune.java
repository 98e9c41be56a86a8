package io.kittenfs.commands.restic;

import com.google.common.hash.HashCode;
import java.io.IOException;
import java.util.Set;

/**
 * Frees the space of the blobs that no {@link Usage} has marked. It first copies the marked blobs
 * out of the packs that go, then replaces the index, and deletes the packs last.
 */
record Prune(
    Repository repository,
    Index index,
    IndexFiles indexFiles,
    BlobReader reader,
    PackWriter writer,
    Lock lock) {

  /** A pack with less unused space stays, because copying it costs more than it gains. */
  private static final double MAX_UNUSED_SHARE = 0.2;

  /** The lock is checked again after this many deletions. */
  private static final int DELETIONS_PER_CHECK = 100;

  /**
   * Returns about how many bytes it has freed.
   *
   * @param unreadablePacks are deleted too, since no snapshot needs them
   */
  long run(Set<HashCode> unreadablePacks) throws IOException {
    long deletedBytes = 0;
    for (Index.Pack pack : index.packs()) {
      if (shouldGo(pack)) {
        copyUsedBlobs(pack);
        pack.set(Index.Flag.OBSOLETE, true);
        deletedBytes += pack.is(Index.Flag.LISTED) ? PackHeader.packSize(pack.blobs()) : 0;
      }
    }
    writer.flush();
    indexFiles.dropObsoletePacks(lock::require);
    int deletions = 0;
    for (Index.Pack pack : index.packs()) {
      if (pack.is(Index.Flag.OBSOLETE)) {
        if (deletions++ % DELETIONS_PER_CHECK == 0) {
          lock.require();
        }
        repository.storage().delete(pack.path());
      }
    }
    for (HashCode pack : unreadablePacks) {
      repository.delete(Repository.PACKS, pack);
    }
    repository.storage().list(Storage.UNFINISHED, (path, _) -> deleteIfUnfinished(path));
    return Math.max(0, deletedBytes - writer.addedBytes());
  }

  private static boolean shouldGo(Index.Pack pack) {
    long used = 0;
    long unused = 0;
    for (Index.Copy copy : pack.copies()) {
      if (copy.is(Index.Flag.USED)) {
        used += copy.blob().length();
      } else {
        unused += copy.blob().length();
      }
    }
    return pack.is(Index.Flag.DAMAGED) || unused > MAX_UNUSED_SHARE * (used + unused);
  }

  private void copyUsedBlobs(Index.Pack pack) throws IOException {
    for (Index.Copy copy : pack.copies()) {
      if (copy.is(Index.Flag.USED)) {
        try (Buffer plain =
            reader
                .read(copy)
                .orElseThrow(() ->
                    new DamageException(
                        "The file " + pack.path() + " of the repository is damaged."))) {
          writer.addCopy(copy.blob().id(), copy.blob().type(), plain.bytes());
        }
      }
    }
  }

  /** The place may be shared with files of its owner, which stay. */
  private void deleteIfUnfinished(String path) throws IOException {
    if (path.startsWith(Storage.UNFINISHED_PREFIX)) {
      repository.storage().delete(path);
    }
  }
}
