package io.kittenfs.store.maintenance;

import io.kittenfs.leveldb.Database;
import io.kittenfs.store.blob.BlobFiles;
import io.kittenfs.store.blob.BlobKeeper;
import io.kittenfs.store.database.Damage;
import io.kittenfs.store.database.StoreDatabases;
import io.kittenfs.store.runtime.StoreClock;
import io.kittenfs.store.runtime.StoreOptions;
import io.kittenfs.store.runtime.Upkeep;
import io.kittenfs.tasks.Job;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when a {@link VerificationPass} runs: once a day, on request, and after a start with
 * known damage. After a restart it goes on where it was. After a loss of power it begins with a
 * {@link CountersCheck} at full speed. Thread-safe.
 */
public final class Verification implements AutoCloseable {
  private static final Logger LOGGER = LoggerFactory.getLogger(Verification.class);

  /**
   * How long verification waits after the store starts, because the disk has other work at that
   * time.
   */
  private static final Duration DELAY_AFTER_START = Duration.ofMinutes(1);

  /**
   * The read rate, in bytes per second, at which known damage is verified after a start even if
   * verification is off.
   */
  private static final long RECHECK_BYTES_PER_SECOND = 8 << 20;

  private final Database database;
  private final Damage damage;
  private final boolean isEnabled;
  private final VerificationProgress progress;
  private final VerificationPass pass;
  private final Job task;
  private final LongSupplier nanoTime;
  private final long startedAtNanos;
  private final AtomicBoolean isRequested = new AtomicBoolean();

  /**
   * Whether the counters must still be checked. Once the task has started, only the task uses this.
   */
  private boolean isAfterPowerLoss;

  /**
   * @param checkUsage checks the counters of buckets
   * @param options the maximum read rate, and the time after which a failed run is repeated
   */
  public Verification(
      Database database,
      StoreDatabases databases,
      BlobFiles files,
      BlobKeeper blobs,
      Damage damage,
      Runnable checkUsage,
      StoreClock clock,
      StoreOptions options) {
    this.database = database;
    this.damage = damage;
    this.isEnabled = options.verifyRate() > 0;
    this.nanoTime = clock.steady();
    this.startedAtNanos = nanoTime.getAsLong();
    this.isAfterPowerLoss = database.isAfterPowerLoss();
    this.task = new Upkeep(clock.scheduler(), options.pause()).job("verification", this::run);
    this.progress = new VerificationProgress(databases, damage, clock);
    this.pass =
        new VerificationPass(
            database,
            databases,
            files,
            blobs,
            damage,
            progress,
            checkUsage,
            isEnabled ? options.verifyRate() : RECHECK_BYTES_PER_SECOND,
            task::isClosed);
  }

  public void start() {
    if (isEnabled || isAfterPowerLoss || damage.isUnverified()) {
      task.start();
    }
  }

  /** Starts a complete verification soon. Does not block. */
  public void requestFullVerification() {
    isRequested.set(true);
    task.wake();
  }

  /** When the last complete verification ended. */
  public Optional<Instant> lastFinishedAt() {
    return progress.lastFinishedAt();
  }

  private boolean run() {
    if (isAfterPowerLoss) {
      isAfterPowerLoss = false;
      checkCounters();
    }
    boolean mayRun =
        damage.isUnverified()
            || (isEnabled && nanoTime.getAsLong() - startedAtNanos >= DELAY_AFTER_START.toNanos());
    if (isRequested.getAndSet(false) && isEnabled) {
      progress.begin();
      pass.run();
    } else if (mayRun && progress.isUnfinished()) {
      progress.resume();
      pass.run();
    } else if (mayRun && (damage.isUnverified() || progress.isDue())) {
      progress.begin();
      pass.run();
    } else if (mayRun) {
      progress.saveIfIntervalPassed();
    }
    return true;
  }

  private void checkCounters() {
    try {
      new CountersCheck(database, task::isClosed).runAndLog();
    } catch (RuntimeException e) {
      LOGGER.error("The counters could not be checked after the loss of power", e);
    }
  }

  /** Waits for the current step. Idempotent. */
  @Override
  public void close() {
    task.close();
    progress.saveUnfinished();
  }
}
