package io.kittenfs.store.record;

import io.kittenfs.model.Metadata;
import io.kittenfs.model.Span;
import io.kittenfs.model.Timeline;
import java.util.List;

/**
 * Replaces the dates that a wrong clock has left in records. A change with such a date is only
 * known to have happened within a span. So the former value counts as present until that span
 * begins, and the new value from its end. Periods run from its end, too, so that none ends early.
 * Immutable.
 *
 * <p>Times are in milliseconds since 1970.
 *
 * @param after dates after this time are wrong
 * @param unknown the span in which the changes with wrong dates happened
 * @param lastVersion the store's last version when it noticed the jump
 * @param lastDate the date of the store's last change, which is right
 */
public record Redating(long after, Span unknown, long lastVersion, long lastDate) {
  /** The record of an entry with right dates. Repeating this changes nothing more. */
  public StoredRecord of(HistoryEntry entry) {
    Metadata metadata = entry.metadata();
    long written = metadata.written().toEpochMilli();
    Redating exact =
        metadata.version() <= lastVersion ? new Redating(after, unknown, lastVersion, 0) : this;
    StoredRecord record = entry.record().with(exact.timeline(entry, written));
    return record.withDates(exact.latest(metadata.stored().toEpochMilli()), exact.latest(written));
  }

  private Timeline timeline(HistoryEntry entry, long written) {
    Timeline was = entry.timeline();
    boolean hasWrongEnd =
        Layer.FORMER.contains(entry.layer()) && !entry.isMarker() && isWrong(written);
    return new Timeline(
        narrowed(hasWrongEnd ? entry.spans() : was.earlier()),
        hasWrongEnd ? Span.OPEN : latest(was.since()),
        widened(was.lost()),
        latest(was.expiringSince()));
  }

  private List<Span> narrowed(List<Span> spans) {
    return spans.stream()
        .map(span -> new Span(latest(span.from()), earliest(span.to())))
        .filter(span -> !span.isEmpty())
        .toList();
  }

  /** Encloses all times that a span may stand for. */
  public Span widened(Span span) {
    return new Span(earliest(span.from()), latest(span.to()));
  }

  private long earliest(long date) {
    return isWrong(date) ? unknown.from() : date;
  }

  /** The last time that a date may stand for. */
  public long latest(long date) {
    return isWrong(date) ? unknown.to() : date;
  }

  /**
   * Whether a date comes from the wrong clock. A record that was changed since the jump may have
   * right dates after the unknown span.
   */
  private boolean isWrong(long date) {
    return date > after && date != Span.OPEN && (date <= unknown.to() || date > lastDate);
  }
}
