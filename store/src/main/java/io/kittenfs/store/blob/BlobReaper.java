package io.kittenfs.store.blob;

import io.kittenfs.files.IoAction;
import io.kittenfs.leveldb.Database;
import io.kittenfs.store.record.RowKeys;
import io.kittenfs.store.runtime.Upkeep;
import io.kittenfs.store.value.BlobId;
import io.kittenfs.tasks.Job;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes the files of values that no record names. Each copy of a store does so by itself, once
 * the command that dropped them is durable. Orphans that a crash left behind are removed when they
 * are a day old. Thread-safe.
 */
public final class BlobReaper implements AutoCloseable {
  private static final Logger LOGGER = LoggerFactory.getLogger(BlobReaper.class);
  private static final int ORPHANS_PER_BATCH = 1_000;
  private static final Duration ORPHAN_AGE = Duration.ofHours(24);

  /**
   * The pause before the next search for orphans if this copy was behind. It is short, because the
   * copy will soon have caught up.
   */
  private static final Duration ORPHANS_PAUSE = Duration.ofMinutes(10);

  private final Database database;
  private final BlobFiles files;
  private final InstantSource clock;
  private final Runnable makeDurable;
  private final BooleanSupplier mustKeepOrphans;
  private final BooleanSupplier isCaughtUp;
  private final Job task;
  private final Set<BlobId> dropped = new LinkedHashSet<>();

  /** Held while files are removed. */
  private final Object removalLock = new Object();

  private Instant orphansDue = Instant.MIN;

  /**
   * @param makeDurable waits until everything committed so far survives a loss of power
   * @param mustKeepOrphans whether files without a record must stay for now, because they may be
   *     about to get one
   * @param isCaughtUp whether this copy has all records that were committed before the call; if
   *     not, an orphan here may belong to a record that has not arrived yet
   */
  public BlobReaper(
      Database database,
      BlobFiles files,
      InstantSource clock,
      Runnable makeDurable,
      BooleanSupplier mustKeepOrphans,
      BooleanSupplier isCaughtUp,
      Upkeep upkeep) {
    this.database = database;
    this.files = files;
    this.clock = clock;
    this.makeDurable = makeDurable;
    this.mustKeepOrphans = mustKeepOrphans;
    this.isCaughtUp = isCaughtUp;
    this.task = upkeep.job("blob-reaper", this::run);
  }

  public void start() {
    task.start();
  }

  /** Removes files soon; the command that dropped them must be committed. Does not block. */
  public void remove(List<BlobId> ids) {
    synchronized (dropped) {
      dropped.addAll(ids);
    }
    task.wake();
  }

  /** Runs an action that changes which files are needed. No file is removed meanwhile. */
  public void whileRemovingNone(IoAction action) throws IOException {
    synchronized (removalLock) {
      action.run();
    }
  }

  /** Whether a record names this file. */
  boolean isLive(BlobId id) {
    return database.get(RowKeys.liveBlob(id)) != null;
  }

  /**
   * Whether the record that names this file has a lock, so that nobody can delete the record if the
   * file is lost.
   */
  boolean isLocked(BlobId id) {
    return isLocked(database, id);
  }

  /** Whether the record that names this file in the given database has an object lock. */
  public static boolean isLocked(Database rows, BlobId id) {
    byte[] row = rows.get(RowKeys.liveBlob(id));
    return row != null && row.length > 0;
  }

  /** Whether this file must stay: a record names it, or it may still be read. */
  public boolean isStillNeeded(BlobId id) {
    return isLive(id) || database.get(RowKeys.deadBlob(id)) != null;
  }

  /** Removes a file that should have no record. Keeps it if a record names it after all. */
  public void discard(BlobId id) {
    if (files.isInUse(id)) {
      remove(List.of(id));
      return;
    }
    try {
      removeUnlessNamed(id);
    } catch (IOException e) {
      // No record names the file, so it is removed later as an orphan.
    }
  }

  /** The number of files that will be removed soon: without those that wait for a reader. */
  public int pendingRemovalCount() {
    synchronized (dropped) {
      return (int) removable().count();
    }
  }

  private Stream<BlobId> removable() {
    return dropped.stream().filter(id -> !files.isInUse(id));
  }

  /** Stops after the current step. Files that are left become orphans, which are removed later. */
  @Override
  public void close() {
    task.close();
  }

  /** Runs once, and returns whether the job may rest. Newly dropped files wake the job. */
  private boolean run() throws IOException {
    removeDropped();
    Instant now = clock.instant();
    if (!now.isBefore(orphansDue)) {
      // A file that is a day old can no longer get a record, because StagedValues refuses values
      // that were staged more than an hour ago.
      boolean known = isCaughtUp.getAsBoolean();
      if (known) {
        removeOrphans(now.minus(ORPHAN_AGE));
      }
      orphansDue = now.plus(known ? ORPHAN_AGE : ORPHANS_PAUSE);
    }
    return pendingRemovalCount() == 0;
  }

  private void removeDropped() {
    List<BlobId> ids;
    synchronized (dropped) {
      ids = removable().toList();
    }
    if (ids.isEmpty()) {
      return;
    }
    // Sync first: otherwise a loss of power could bring back a record whose file is gone.
    makeDurable.run();
    List<BlobId> removed = new ArrayList<>();
    IOException refused = null;
    for (BlobId id : ids) {
      try {
        removeUnlessNamed(id);
        removed.add(id);
      } catch (IOException e) {
        refused = e;
      }
    }
    synchronized (dropped) {
      removed.forEach(dropped::remove);
    }
    if (refused != null) {
      LOGGER.warn(
          "{} files of deleted values cannot be removed yet and will be retried: {}",
          ids.size() - removed.size(),
          refused.toString());
    }
  }

  /**
   * Removes a file unless it must stay. A snapshot may have brought back rows that name it, or it
   * may still be read.
   *
   * @return whether the file was removed
   */
  private boolean removeUnlessNamed(BlobId id) throws IOException {
    synchronized (removalLock) {
      if (isStillNeeded(id)) {
        return false;
      }
      files.delete(id);
      return true;
    }
  }

  private void removeOrphans(Instant olderThan) throws IOException {
    List<BlobId> orphans = new ArrayList<>();
    files.visitOlderThan(
        olderThan,
        id -> {
          if (!task.isClosed() && !isStillNeeded(id)) {
            orphans.add(id);
          }
          if (orphans.size() == ORPHANS_PER_BATCH) {
            removeOrphans(orphans);
            orphans.clear();
          }
        });
    removeOrphans(orphans);
  }

  private void removeOrphans(List<BlobId> orphans) {
    if (!orphans.isEmpty()) {
      // Sync first, so that a loss of power cannot bring back a record whose file is gone. A sync
      // delays the commands that are applied meanwhile, so it runs once for many files.
      makeDurable.run();
    }
    for (BlobId id : orphans) {
      if (!task.isClosed() && !mustKeepOrphans.getAsBoolean()) {
        removeOrphan(id);
      }
    }
  }

  private void removeOrphan(BlobId id) {
    try {
      if (removeUnlessNamed(id)) {
        LOGGER.info("Removed blob {}, which no record names", id.hex());
      }
    } catch (IOException e) {
      LOGGER.warn(
          "Blob {}, which no record names, could not be removed and will be retried in a day: {}",
          id.hex(),
          e.toString());
    }
  }
}
