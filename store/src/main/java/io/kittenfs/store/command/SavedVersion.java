package io.kittenfs.store.command;

import com.google.common.collect.Comparators;
import io.kittenfs.model.Span;
import io.kittenfs.model.history.GivenVersion;
import io.kittenfs.store.record.PutOutcome;
import java.time.Instant;
import java.util.List;

/**
 * Adds a value from a backup to the history of its key, with its original version id; see {@link
 * VersionInsertion}.
 *
 * @param version its origin says whether it is held, and when it got its id
 * @param hasWrongDates whether the backup dates the version in the future; if so, it is unknown
 *     when the version was the present value
 */
public record SavedVersion(GivenVersion version, boolean hasWrongDates) implements Placement {
  /**
   * How far an id may lie ahead of the clock. The store derives its time from its versions, so a
   * version from the future would expire keys early.
   */
  public static final int MAX_MILLIS_AHEAD = 2_000;

  @Override
  public boolean mayRemoveValues() {
    return false;
  }

  @Override
  public PutOutcome store(PutCommand put, StoreTransaction transaction) {
    if (!hasWrongDates) {
      return transaction.newInsertion(put, version).run();
    }
    Instant now = Instant.ofEpochMilli(put.nowMillis());
    GivenVersion withoutSpans =
        new GivenVersion(
            version.id(),
            version.kind(),
            version.isNull(),
            version.ended().map(time -> Comparators.min(time, now)),
            version.origin().withSpans(List.of(Span.NONE)));
    PutOutcome stored = transaction.newInsertion(put, withoutSpans).run();
    transaction.gaps().addBeforeFounding(put.key());
    return stored;
  }
}
