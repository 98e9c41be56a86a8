package io.kittenfs.store.command;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.Refusal;
import io.kittenfs.model.ObjectLock;
import io.kittenfs.model.bucket.LockRule;
import io.kittenfs.store.record.StoredRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Decides which lock a version gets. */
public class NewLocks {
  private final LockRule rule;
  private final LockTimes times;
  private final long nowMillis;

  /**
   * @param rule the lock rule of the version's bucket
   * @param nowMillis the leader's clock, in milliseconds since 1970
   */
  protected NewLocks(LockRule rule, LockTimes times, long nowMillis) {
    this.rule = rule;
    this.times = times;
    this.nowMillis = nowMillis;
  }

  /** Locks a new value with the period that it asks for, or else with the default of its bucket. */
  StoredRecord lockNewValue(StoredRecord value) {
    StoredRecord asked = checkLockFromBackup(value);
    return rule.renews() ? withRenewingLock(asked) : withDefaultPeriod(asked, 0);
  }

  /** A rule that renews is the minimum for every new lock. */
  protected StoredRecord withRenewingLock(StoredRecord asked) {
    return withAtLeast(asked, lockOf(rule));
  }

  /** Whether a requested lock is a minimum, to which the lock of a version is raised. */
  protected boolean isMinimum(ObjectLock wanted) {
    return wanted.daysAfter() > 0;
  }

  /** Gives a value without a running period the default period of its bucket, if there is one. */
  protected StoredRecord withDefaultPeriod(StoredRecord asked, int daysAfter) {
    ObjectLock lock = ObjectLock.of(asked.metadata());
    if (rule.mode() == null || lock.periodAt(Instant.ofEpochMilli(nowMillis)).isPresent()) {
      return asked;
    }
    return asked.with(
        new ObjectLock(
            Optional.of(
                new ObjectLock.RetentionPeriod(
                    rule.mode(), times.endOfNewPeriod(rule.defaultRetention(), nowMillis))),
            lock.legalHold(),
            daysAfter));
  }

  private ObjectLock lockOf(LockRule lockRule) {
    return lockRule.lockUntil(times.endOfNewPeriod(lockRule.defaultRetention(), nowMillis));
  }

  /** Raises the lock of a value to a minimum. */
  static StoredRecord withAtLeast(StoredRecord value, ObjectLock minimum) {
    ObjectLock own = ObjectLock.of(value.metadata());
    if (own.governanceOutlastsComplianceOf(minimum)) {
      throw new Refusal(
          ErrorCode.INVALID_REQUEST,
          "This bucket locks each object in the mode compliance, so a longer lock needs that mode, too. Nothing was changed.");
    }
    return value.with(own.atLeast(minimum));
  }

  /**
   * Locks a restored version like a new value. But if its old lock has more days of retention after
   * a deletion or replacement (days-after) than the bucket's rule gives now, the version keeps that
   * number: an attacker may have turned this protection off for the bucket.
   */
  StoredRecord lockRestoredVersion(StoredRecord old) {
    int days = ObjectLock.of(old.metadata()).daysAfter();
    return days > (rule.renews() ? rule.days() : 0)
        ? old.with(lockOf(LockRule.withRenewingRetention(days)))
        : lockNewValue(old.with(ObjectLock.NONE));
  }

  /**
   * Checks the lock of a version from a backup, which keeps that lock. A lock that has ended is
   * dropped if the bucket has no object lock.
   */
  public StoredRecord checkLockFromBackup(StoredRecord value) {
    StoredRecord saved = checkLockFromBackupInAnyMode(value);
    requireCompliance(ObjectLock.of(saved.metadata()));
    return saved;
  }

  /**
   * Checks the lock of a version from a backup like {@link #checkLockFromBackup}, but does not
   * require a lock with days-after to be in compliance mode. The version's retention period may
   * have been changed after those days had ended.
   */
  StoredRecord checkLockFromBackupInAnyMode(StoredRecord value) {
    ObjectLock lock = ObjectLock.of(value.metadata());
    if (lock.isNone()) {
      return value;
    }
    if (!rule.enabled()
        && !lock.isHeld()
        && lock.daysAfter() == 0
        && lock.periodAt(Instant.ofEpochMilli(nowMillis)).isEmpty()) {
      return value.with(ObjectLock.NONE);
    }
    requireAllowed(lock);
    return value;
  }

  /** Refuses a lock that its bucket cannot have, or that lasts too long. */
  void requireValidLock(ObjectLock lock) {
    requireAllowed(lock);
    requireCompliance(lock);
  }

  private void requireAllowed(ObjectLock lock) {
    if (!rule.enabled()) {
      throw new Refusal(
          ErrorCode.INVALID_REQUEST,
          "This value is to be locked, but its bucket has no object lock. Nothing was changed; kittenfs bucket set --lock turns it on.");
    }
    lock.period().ifPresent(period -> times.requireWithinLimit(period.until(), nowMillis));
    if (lock.daysAfter() > 0) {
      times.requireWithinLimit(
          Instant.ofEpochMilli(nowMillis).plus(Duration.ofDays(lock.daysAfter())), nowMillis);
    }
  }

  private static void requireCompliance(ObjectLock lock) {
    if (lock.daysAfter() > 0
        && lock.period().filter(it -> it.mode() == ObjectLock.Mode.COMPLIANCE).isEmpty()) {
      throw new Refusal(
          ErrorCode.INVALID_REQUEST,
          "A lock with days-after has a period of compliance. Nothing was changed.");
    }
  }

  /** Starts the period of {@link ObjectLock#daysAfter} for a value that is deleted or replaced. */
  StoredRecord lockRetiredValue(StoredRecord value) {
    ObjectLock lock = ObjectLock.of(value.metadata());
    if (lock.daysAfter() == 0) {
      return value;
    }
    Instant end = times.endOfNewPeriod(Duration.ofDays(lock.daysAfter()), nowMillis);
    return lock.periodAt(end).isPresent()
        ? value
        : value.with(
            lock.with(
                Optional.of(new ObjectLock.RetentionPeriod(ObjectLock.Mode.COMPLIANCE, end))));
  }
}
