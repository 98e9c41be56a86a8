package io.kittenfs.store;

import io.kittenfs.model.bucket.Quota;
import io.kittenfs.model.bucket.Usage;
import io.kittenfs.tasks.Mutex;
import io.kittenfs.tasks.Scheduler;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The room that a leader has reserved in one bucket, and its allowance: what it may admit without
 * asking the other groups. Thread-safe.
 */
final class QuotaAccount {
  /** The conditions under which an allowance was computed. It expires when any of them changes. */
  record AllowanceConditions(long term, int ownedSlots, Quota quota) {}

  /** Held while the other groups are asked. */
  final Mutex usageQueryLock;

  /** The bytes of the bodies that are arriving. */
  final AtomicLong arrivingBytes = new AtomicLong();

  private Usage reserved = Usage.ZERO;
  private Usage allowance = Usage.ZERO;
  private Optional<AllowanceConditions> allowanceConditions = Optional.empty();

  QuotaAccount(Scheduler scheduler) {
    this.usageQueryLock = new Mutex(scheduler);
  }

  /** The room reserved for writes that are admitted or being decided, and have not ended. */
  synchronized Usage reserved() {
    return reserved;
  }

  synchronized void reserve(Usage size) {
    reserved = reserved.plus(size);
  }

  synchronized void release(Usage size) {
    reserved = reserved.minus(size);
  }

  synchronized void setAllowance(Usage newAllowance, AllowanceConditions currentConditions) {
    allowance = newAllowance;
    allowanceConditions = Optional.of(currentConditions);
  }

  /** Whether the allowance has room for a write. */
  synchronized boolean allowanceCovers(Usage size, AllowanceConditions currentConditions) {
    return allowanceConditions.equals(Optional.of(currentConditions))
        && size.bytes() <= allowance.bytes()
        && size.objects() <= allowance.objects()
        && size.overheadBytes() <= allowance.overheadBytes();
  }

  /** Reserves room from the allowance, if it has enough. */
  synchronized boolean tryReserve(Usage size, AllowanceConditions currentConditions) {
    if (!allowanceCovers(size, currentConditions)) {
      return false;
    }
    allowance = allowance.minus(size);
    reserve(size);
    return true;
  }
}
