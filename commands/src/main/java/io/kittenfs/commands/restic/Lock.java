package io.kittenfs.commands.restic;

import com.google.common.hash.HashCode;
import io.kittenfs.commands.Display;
import io.kittenfs.tasks.TaskQueue;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A lock of restic on a repository, which is refreshed until it is closed. Whoever takes a lock for
 * stale deletes its file, so a holder knows by its own file whether it has been overruled.
 *
 * <p>Where files cannot be deleted, it writes none, because restic would stop at it for ever. It
 * then only obeys the locks of others. Thread-safe.
 */
public final class Lock implements Closeable {
  private static final Logger LOGGER = LoggerFactory.getLogger(Lock.class);

  // The times of restic.
  private static final Duration REFRESH_INTERVAL = Duration.ofMinutes(5);
  private static final Duration STALE_AFTER = Duration.ofMinutes(30);

  private final Repository repository;
  private final Surroundings around;
  private final String holder;
  private final boolean isExclusive;
  private final boolean hasFile;
  private final TaskQueue refreshes;

  /** The newest is last. Another one is here only if its deletion has failed. */
  private final List<HashCode> ownFiles = new ArrayList<>();

  private boolean isClosed;

  private record Json(
      Instant time, boolean exclusive, String hostname, String username, Long pid) {}

  /** Another program has a lock that excludes this one. */
  public static final class ConflictException extends IOException {
    private static final long serialVersionUID = 1L;

    private ConflictException(String message) {
      super(message);
    }
  }

  private Lock(Repository repository, String holder, boolean isExclusive) throws IOException {
    this.repository = repository;
    this.around = repository.around();
    this.holder = holder;
    this.isExclusive = isExclusive;
    this.hasFile = isExclusive || repository.mayDeleteIn(Repository.LOCKS);
    this.refreshes = new TaskQueue(around.scheduler(), "backup-lock");
  }

  /**
   * Takes a lock. Any number of programs may read and add at once; removal is exclusive.
   *
   * @param holder a name that nobody else on this machine uses at the same time, so that a lock
   *     with it is left from an earlier run
   */
  public static Lock take(Repository repository, String holder, boolean isExclusive)
      throws IOException {
    Lock lock = new Lock(repository, holder, isExclusive);
    try {
      lock.writeFile();
      lock.require();
      lock.refreshes.runEvery(REFRESH_INTERVAL, lock::refresh);
      return lock;
    } catch (IOException | RuntimeException e) {
      try (lock) {
        throw e;
      }
    }
  }

  /**
   * Deletes the stale locks, at which restic would stop, and returns whether it has deleted any.
   *
   * @param holder as for {@link #take}; must not hold a lock now
   */
  public static boolean deleteStale(Repository repository, String holder) throws IOException {
    List<HashCode> files = repository.list(Repository.LOCKS);
    if (files.isEmpty()) {
      return false;
    }
    try (Lock judge = new Lock(repository, holder, false)) {
      boolean hasDeleted = false;
      for (HashCode id : files) {
        try {
          hasDeleted |= judge.hasFile && judge.readUnlessStale(id).isEmpty();
        } catch (NoSuchFileException e) {
          // Its holder has refreshed it, or has ended.
        }
      }
      return hasDeleted;
    }
  }

  private synchronized void writeFile() throws IOException {
    if (hasFile) {
      Json json =
          new Json(
              around.clock().instant(),
              isExclusive,
              around.host(),
              holder,
              ProcessHandle.current().pid());
      ownFiles.add(repository.save(Repository.LOCKS, json));
    }
  }

  private synchronized void refresh() {
    try {
      if (!isClosed && hasFile && repository.list(Repository.LOCKS).contains(ownFiles.getLast())) {
        writeFile();
        deleteOwnFiles(1);
      }
    } catch (IOException e) {
      LOGGER.warn("The lock on the backups could not be refreshed: {}", e.getMessage());
    }
  }

  /** Fails unless the lock still holds, and no other one excludes it. */
  public synchronized void require() throws IOException {
    for (Json other : otherLocks()) {
      if (isExclusive || other.exclusive()) {
        throw new ConflictException(
            "The repository is locked by %s on %s, since %s. If that has ended, the lock is removed after half an hour."
                .formatted(
                    other.username(), other.hostname(), Display.timeInSeconds(other.time())));
      }
    }
  }

  /** Whether another program works on the repository. */
  public synchronized boolean isShared() throws IOException {
    return !otherLocks().isEmpty();
  }

  private List<Json> otherLocks() throws IOException {
    List<HashCode> files = repository.list(Repository.LOCKS);
    if (isClosed || (hasFile && !files.contains(ownFiles.getLast()))) {
      throw new ConflictException("Another program has removed this run's lock on the repository.");
    }
    List<Json> others = new ArrayList<>();
    for (HashCode id : files) {
      try {
        if (!ownFiles.contains(id)) {
          readUnlessStale(id).ifPresent(others::add);
        }
      } catch (NoSuchFileException e) {
        // Its holder may have refreshed it, in a file that the listing lacks.
        if (!repository.list(Repository.LOCKS).contains(id)) {
          return otherLocks();
        }
      }
    }
    return others;
  }

  private Optional<Json> readUnlessStale(HashCode id) throws IOException {
    try {
      Json lock = repository.load(Repository.LOCKS, id, Json.class);
      if (!isStale(lock)) {
        return Optional.of(lock);
      }
    } catch (DamageException e) {
      // It has no time, so it would never end. A holder that still runs writes a new one.
    }
    if (hasFile) {
      repository.delete(Repository.LOCKS, id);
    }
    return Optional.empty();
  }

  private boolean isStale(Json lock) {
    boolean isOfThisMachine = !around.host().isEmpty() && around.host().equals(lock.hostname());
    return lock.time().plus(STALE_AFTER).isBefore(around.clock().instant())
        || (isOfThisMachine
            && (holder.equals(lock.username())
                || (lock.pid() != null && ProcessHandle.of(lock.pid()).isEmpty())));
  }

  private void deleteOwnFiles(int kept) throws IOException {
    while (ownFiles.size() > kept) {
      repository.delete(Repository.LOCKS, ownFiles.getFirst());
      ownFiles.removeFirst();
    }
  }

  /** Gives the lock up. Idempotent. */
  @Override
  public synchronized void close() throws IOException {
    refreshes.stop();
    isClosed = true;
    deleteOwnFiles(0);
  }
}
