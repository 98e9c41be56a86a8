package io.kittenfs.store.command;

import io.kittenfs.model.Span;
import io.kittenfs.model.Timeline;
import io.kittenfs.store.record.HistoryEntry;
import io.kittenfs.store.record.StoredRecord;
import java.time.Instant;
import java.util.Optional;

/** Records in the {@link Timeline} of a value when it was present. */
public class Timelines {
  protected Timelines() {}

  /** The timeline of a former value that is present again from this time on. */
  protected Timeline resumed(HistoryEntry former, long millis) {
    return former.timeline().resumed(former.spansWhenPresent(), millis);
  }

  /**
   * Returns the entry's record with its periods of presence stored explicitly. This is needed for a
   * value that stopped being present before the change that retires it, because its end cannot be
   * derived from that change.
   */
  protected StoredRecord withClosedSpans(HistoryEntry entry) {
    return entry.record().with(entry.timeline().presentOnlyIn(entry.spansWhenPresent()));
  }

  /**
   * Returns the new record with a note of the period in which the overwritten kept value was
   * present. Recording a gap instead would mark the history of the whole folder as incomplete, and
   * cost a database row.
   */
  protected StoredRecord withLostSpanOf(HistoryEntry old, StoredRecord record) {
    Span lost = old.spansWhenPresent().stream().reduce(old.timeline().lost(), Span::enclosingSpan);
    return record.with(record.metadata().origin().timeline().withLostSpan(lost));
  }

  /** Returns the record with another expiry, and notes since when it has one. */
  protected StoredRecord withExpiry(
      StoredRecord record, Optional<Instant> expires, long nowMillis) {
    StoredRecord changed = record.withExpiry(expires);
    return expires.isPresent() == record.metadata().expires().isPresent()
        ? changed
        : changed.with(
            record
                .metadata()
                .origin()
                .timeline()
                .expiringFrom(expires.isPresent() ? nowMillis : 0));
  }
}
