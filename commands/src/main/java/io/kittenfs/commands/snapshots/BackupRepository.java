package io.kittenfs.commands.snapshots;

import com.google.common.hash.HashCode;
import io.kittenfs.commands.restic.DamageException;
import io.kittenfs.commands.restic.Lock;
import io.kittenfs.commands.restic.Repository;
import io.kittenfs.commands.restic.Session;
import io.kittenfs.commands.restic.Snapshots;
import io.kittenfs.commands.restic.Surroundings;
import io.kittenfs.commands.restic.Usage;
import java.io.Closeable;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * An open repository with the snapshots of stores. One thread uses it, and any may call {@link
 * #releaseLock}.
 */
public final class BackupRepository {
  private final Repository repository;
  private final Snapshots snapshots;
  private final String holder;
  private volatile Optional<Lock> lastLock = Optional.empty();
  private Set<HashCode> packsDamagedAtRemoval = Set.of();

  /**
   * @param holder names this program in its locks; see {@link Lock#take}
   */
  public BackupRepository(Repository repository, String holder) {
    this.repository = repository;
    this.snapshots = new Snapshots(repository);
    this.holder = holder;
  }

  public Surroundings around() {
    return repository.around();
  }

  public Snapshots.Listing listing() throws IOException {
    return snapshots.list();
  }

  public SnapshotHistory history() throws IOException {
    return SnapshotHistory.of(listing());
  }

  /** Takes a lock, which the caller closes. */
  public Lock lock(boolean isExclusive) throws IOException {
    Lock lock = Lock.take(repository, holder, isExclusive);
    lastLock = Optional.of(lock);
    snapshots.forget();
    return lock;
  }

  /** Gives up the lock that was taken last, for a process that ends in the middle of its work. */
  public void releaseLock() throws IOException {
    Optional<Lock> lock = lastLock;
    if (lock.isPresent()) {
      lock.get().close();
    }
  }

  /** Deletes the locks of runs that were killed, and returns whether there was any. */
  public boolean deleteStaleLocks() throws IOException {
    return Lock.deleteStale(repository, holder);
  }

  /** Opens a session; see {@link Session#open}. */
  public Session session(boolean readsMany) throws IOException {
    return Session.open(repository, readsMany);
  }

  /** Adds a snapshot whose blobs are committed. */
  public BackupSnapshot add(
      BackupSnapshot.Facts facts,
      Instant time,
      HashCode tree,
      SnapshotHistory.Observations seen,
      Lock lock)
      throws IOException {
    List<String> tags =
        facts.kind() == BackupSnapshot.Kind.RESTORED
            ? history().tagsOfRestored(facts, tree)
            : history().tagsOfNext(facts, time, around().clock().instant(), seen);
    lock.require();
    return BackupSnapshot.of(snapshots.save(time, tree, tags)).orElseThrow();
  }

  /** What {@link #removeDue} has done. */
  public record Removal(int snapshots, long freedBytes) {}

  /**
   * Removes the snapshots that are due, and frees their space, as far as the target and the history
   * allow.
   *
   * @throws DamageException if a snapshot that stays cannot be restored whole. Nothing is removed
   *     then, because what looks unused may be its lost part
   */
  public Removal removeDue(String store, Retention retention) throws IOException {
    boolean mayRemove = history().stopFor(store).isEmpty() && repository.allowsRemoval();
    try (Lock lock = lock(mayRemove)) {
      SnapshotHistory history = history();
      boolean removes = mayRemove && history.isOwner(store) && history.stopFor(store).isEmpty();
      List<BackupSnapshot> due = removes ? history.dueFor(store, retention) : List.of();
      Set<HashCode> dueIds = due.stream().map(BackupSnapshot::id).collect(Collectors.toSet());
      Snapshots.Listing listing = listing();
      try (Session session = session(true);
          Closeable _ = () -> packsDamagedAtRemoval = Set.copyOf(session.damagedPacks())) {
        session.check(damagedPacks(history)::contains);
        requireWhole(
            listing.damagedPaths(),
            session.usageOf(
                listing.snapshots().stream().filter(it -> !dueIds.contains(it.id())).toList()));
        if (!removes) {
          return new Removal(0, 0);
        }
        lock.require();
        for (BackupSnapshot snapshot : due) {
          snapshots.delete(snapshot.id());
        }
        return new Removal(due.size(), session.prune(lock));
      }
    }
  }

  /** The packs in which the last removal has found damage. The next backup must read them. */
  public Set<HashCode> packsDamagedAtRemoval() {
    return packsDamagedAtRemoval;
  }

  /** The packs in which the last backup has found damage. */
  public static Set<HashCode> damagedPacks(SnapshotHistory history) {
    return Set.copyOf(
        history
            .last(BackupSnapshot::isBackup)
            .map(it -> it.facts().damagedPacks())
            .orElse(List.of()));
  }

  private static void requireWhole(List<String> damagedFiles, Usage usage) throws DamageException {
    if (!damagedFiles.isEmpty()) {
      throw new DamageException(
          "These files of the repository are damaged: " + String.join(", ", damagedFiles) + ".");
    }
    if (!usage.damagedSnapshots().isEmpty()) {
      throw new DamageException(
          usage.damagedSnapshots().stream()
              .map(it -> Repository.shortName(it.id()))
              .collect(
                  Collectors.joining(
                      " ",
                      "Parts of these snapshots are damaged or missing in the repository: ",
                      ".")));
    }
  }
}
