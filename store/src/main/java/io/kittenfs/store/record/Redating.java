package io.kittenfs.store.record;

import io.kittenfs.model.Metadata;
import io.kittenfs.model.Span;
import io.kittenfs.model.Timeline;
import java.util.List;

/**
 * Replaces the dates that a wrong clock has left in records. A change with such a date is only
 * known to have happened at some time within the span {@code unknown}. So the former value counts
 * as present until that span begins, and the new value from its end. Retention periods also start
 * at the end of the span, so that none ends too early. Immutable.
 *
 * <p>Times are in milliseconds since 1970.
 *
 * @param after dates after this time are wrong
 * @param unknown the span in which the changes with wrong dates happened
 * @param lastVersion the store's last version when it noticed the jump
 * @param lastDate the date of the store's last change, which is right
 */
public record Redating(long after, Span unknown, long lastVersion, long lastDate) {
  /**
   * Returns the record of an entry with its wrong dates corrected. Correcting the result again
   * changes nothing.
   */
  public StoredRecord corrected(HistoryEntry entry) {
    Metadata metadata = entry.metadata();
    long written = metadata.written().toEpochMilli();
    Redating exact =
        metadata.version() <= lastVersion ? new Redating(after, unknown, lastVersion, 0) : this;
    StoredRecord record = entry.record().with(exact.correctedTimeline(entry, written));
    return record.withDates(
        exact.latestPossible(metadata.stored().toEpochMilli()), exact.latestPossible(written));
  }

  private Timeline correctedTimeline(HistoryEntry entry, long writtenMillis) {
    Timeline was = entry.timeline();
    boolean hasWrongEnd =
        Layer.WITH_FORMER_VALUES.contains(entry.layer())
            && !entry.isMarker()
            && isFromWrongClock(writtenMillis);
    return new Timeline(
        narrowedToCertainTimes(hasWrongEnd ? entry.spansWhenPresent() : was.earlier()),
        hasWrongEnd ? Span.OPEN_END_MILLIS : latestPossible(was.since()),
        widenedToPossibleTimes(was.lost()),
        latestPossible(was.expiringSince()));
  }

  private List<Span> narrowedToCertainTimes(List<Span> spans) {
    return spans.stream()
        .map(span -> new Span(latestPossible(span.from()), earliestPossible(span.to())))
        .filter(span -> !span.isEmpty())
        .toList();
  }

  /**
   * Returns a span that is wide enough to contain the real times of a span whose start or end may
   * be a wrong date.
   */
  public Span widenedToPossibleTimes(Span span) {
    return new Span(earliestPossible(span.from()), latestPossible(span.to()));
  }

  private long earliestPossible(long dateMillis) {
    return isFromWrongClock(dateMillis) ? unknown.from() : dateMillis;
  }

  /**
   * The latest real time that a date can stand for: the end of the unknown span if the date is
   * wrong, and otherwise the date itself.
   */
  public long latestPossible(long dateMillis) {
    return isFromWrongClock(dateMillis) ? unknown.to() : dateMillis;
  }

  /**
   * Whether a date comes from the wrong clock. A record that was changed since the jump may have
   * right dates after the unknown span.
   */
  private boolean isFromWrongClock(long dateMillis) {
    return dateMillis > after
        && dateMillis != Span.OPEN_END_MILLIS
        && (dateMillis <= unknown.to() || dateMillis > lastDate);
  }
}
