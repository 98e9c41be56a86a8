package io.kittenfs.store.legacy;

import io.kittenfs.log.Transaction;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.ObjectLock;
import io.kittenfs.model.Timeline;
import io.kittenfs.model.bucket.LockRule;
import io.kittenfs.store.command.LockTimes;
import io.kittenfs.store.command.NewLocks;
import io.kittenfs.store.command.Timelines;
import io.kittenfs.store.command.UsageChanges;
import io.kittenfs.store.record.HistoryEntry;
import io.kittenfs.store.record.StoredRecord;
import java.time.Instant;
import java.util.Optional;

/** The parts of a {@link LegacyTransaction} in a store that lacks format 6. */
final class Format5 {
  private Format5() {}

  /** Counts only the bytes of values, and treats an undo like any write. */
  static final class Usage extends UsageChanges {
    Usage(Transaction txn) {
      super(txn);
    }

    @Override
    protected void enforceQuotasOfUndo() {
      enforceQuotas();
    }

    @Override
    protected void countOverhead(StoredRecord record, boolean isAdded) {}

    @Override
    protected long quotaCreditOf(Metadata part) {
      return 0;
    }
  }

  static final class NoTimelines extends Timelines {
    @Override
    protected Timeline resumed(HistoryEntry former, long millis) {
      return Timeline.UNINTERRUPTED;
    }

    @Override
    protected StoredRecord withClosedSpans(HistoryEntry entry) {
      return entry.record();
    }

    @Override
    protected StoredRecord withLostSpanOf(HistoryEntry old, StoredRecord record) {
      return record;
    }

    @Override
    protected StoredRecord withExpiry(
        StoredRecord record, Optional<Instant> expires, long nowMillis) {
      return record.withExpiry(expires);
    }
  }

  /** A rule that renews is only a default. */
  static final class LocksWithoutMinimum extends NewLocks {
    private final int daysAfter;

    LocksWithoutMinimum(LockRule rule, LockTimes times, long nowMillis) {
      super(rule, times, nowMillis);
      this.daysAfter = rule.days();
    }

    @Override
    protected StoredRecord withRenewingLock(StoredRecord asked) {
      return withDefaultPeriod(asked, daysAfter);
    }

    @Override
    protected boolean isMinimum(ObjectLock wanted) {
      return false;
    }
  }
}
