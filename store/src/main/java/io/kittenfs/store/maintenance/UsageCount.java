package io.kittenfs.store.maintenance;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.files.SpaceGuard;
import io.kittenfs.leveldb.Cursor;
import io.kittenfs.leveldb.Database;
import io.kittenfs.log.CommandLog;
import io.kittenfs.model.bucket.Usage;
import io.kittenfs.store.command.CountCommand;
import io.kittenfs.store.database.Damage;
import io.kittenfs.store.record.BucketRows;
import io.kittenfs.store.record.BucketShare;
import io.kittenfs.store.record.CountProgress;
import io.kittenfs.store.record.Counters;
import io.kittenfs.store.record.Formats;
import io.kittenfs.store.record.GenerationState;
import io.kittenfs.store.record.Layer;
import io.kittenfs.store.record.RowKeys;
import io.kittenfs.store.record.StoreView;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts the usage of buckets in a store that has no counters, or wrong ones. The janitor of the
 * leader runs it, a few steps at a time. Thread-safe.
 */
public final class UsageCount {
  private static final Logger LOGGER = LoggerFactory.getLogger(UsageCount.class);

  /** Limits a run, so that the janitor's other work and the writes of clients get their turns. */
  private static final int STEPS_PER_RUN = 40;

  private final Database database;
  private final StoreView view;
  private final CommandLog log;
  private final SpaceGuard space;
  private volatile boolean hasFailed;

  public UsageCount(Database database, CommandLog log, SpaceGuard space) {
    this.database = database;
    this.view = new StoreView(database::get);
    this.log = log;
    this.space = space;
  }

  /** Runs a limited number of counting steps, if a count is in progress. */
  void run(BooleanSupplier closed) {
    for (int step = 0; step < STEPS_PER_RUN && isDue() && !closed.getAsBoolean(); step++) {
      try {
        log.submitAndWait(new CountCommand.Step());
      } catch (KittenException e) {
        if (e.code() != ErrorCode.INTERNAL) {
          throw e;
        }
        hasFailed = true;
        LOGGER.error("A row cannot be read, so the usage of buckets stays unknown", e);
      }
    }
  }

  private boolean isDue() {
    CountProgress progress = view.countProgress();
    return progress.hasBegun() && !progress.isComplete() && !hasFailed && !space.isFull();
  }

  /**
   * Compares the summed counters of all buckets with the counters of the generations, which {@link
   * Verification} compares with the records. If they differ, a leader counts again, and any other
   * copy is marked as damaged.
   */
  public void verify(Damage damage) {
    Optional<String> difference = difference();
    if (difference.isPresent() && log.role().leads()) {
      LOGGER.error("The buckets are counted again: {}", difference.get());
      log.submitAndWait(new CountCommand.Begin(true));
    } else {
      difference.ifPresent(damage::recordDamage);
    }
  }

  private Optional<String> difference() {
    try (Cursor cursor = database.cursor()) {
      if (!new StoreView(cursor::get).countProgress().isComplete()) {
        return Optional.empty();
      }
      Usage stored = Usage.ZERO;
      cursor.seek(RowKeys.generations());
      while (cursor.nextWithin(RowKeys.generations())) {
        Layer layer = Layer.of(RowKeys.generationOf(cursor.key()));
        Counters counters = Formats.decode(cursor.value(), GenerationState::decode).counters();
        if (BucketShare.countsAgainstQuota(layer)) {
          stored =
              stored.plus(Usage.of(layer == Layer.HELD ? 0 : counters.keys(), counters.bytes()));
        }
      }
      Usage counted = Usage.ZERO;
      cursor.seek(RowKeys.usage(""));
      while (cursor.nextWithin(RowKeys.usage(""))) {
        Usage one = Formats.decode(cursor.value(), BucketRows::usage);
        counted = counted.plus(Usage.of(one.objects(), one.bytes()));
      }
      return counted.equals(stored)
          ? Optional.empty()
          : Optional.of(
              "buckets count %d keys (%d bytes), and parts %d (%d bytes)"
                  .formatted(counted.objects(), counted.bytes(), stored.objects(), stored.bytes()));
    }
  }
}
