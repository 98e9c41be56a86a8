package io.kittenfs.store;

import com.google.common.math.LongMath;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.model.history.GivenOrigin;
import io.kittenfs.model.history.GivenTimes;
import io.kittenfs.model.history.GivenVersion;
import io.kittenfs.store.command.PutCommand;
import io.kittenfs.store.command.Repair;
import io.kittenfs.store.command.SavedObject;
import io.kittenfs.store.command.SavedVersion;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * Completes the command for a value that brings its own times, as those of a restore or an import
 * do. Thread-safe.
 */
record SavedValues(Commands commands) {
  private static final long VERSION_IDS_PER_HOUR =
      Duration.ofHours(1).toMillis() * Metadata.VERSIONS_PER_MILLI;

  /**
   * The fields to store. A value that is moved, copied or restored keeps its time of modification,
   * so its arrival is noted, from which lifecycle rules count. They count whole days, so a time of
   * the same day needs no note.
   */
  RepresentationFields withArrival(RepresentationFields fields, GivenTimes times, long nowMillis) {
    Instant now = Instant.ofEpochMilli(nowMillis).truncatedTo(ChronoUnit.SECONDS);
    boolean isDatedEarlier =
        times
            .modified()
            .map(now.truncatedTo(ChronoUnit.DAYS)::isAfter)
            .orElse(times.version().isPresent() && !times.isObject());
    return isDatedEarlier && commands.options().upgrade().isOpen()
        ? fields.with(RepresentationFields.ARRIVED_AT, now.toString())
        : fields.without(RepresentationFields.ARRIVED_AT);
  }

  /** The put with the times that its client gives, and with its place in the history. */
  PutCommand withGivenTimes(PutCommand put, GivenTimes times) {
    if (times.isEmpty()) {
      return put;
    }
    if (times.expires().filter(time -> time.toEpochMilli() <= put.nowMillis()).isPresent()) {
      throw new KittenException(
          ErrorCode.GONE, "This value has expired already. Nothing was stored.");
    }

    PutCommand dated =
        put.withModified(times.modified().orElse(put.modified())).withExpires(times.expires());
    return times
        .version()
        .map(version ->
            switch (version.kind()) {
              case REPAIR -> put.withPlacement(Optional.of(new Repair(version.id())));
              case OBJECT ->
                  dated.withPlacement(Optional.of(new SavedObject(version.origin().storedBy())));
              case VERSION, MARKER, HELD -> asSavedVersion(dated, times);
            })
        .orElse(dated);
  }

  /**
   * The command that adds a version from a backup. An id that lies in the future is accepted if the
   * value's own date does not, since a clock that was ahead has then assigned the id. The other ids
   * of that backup lie near it, so the store skips past them as well.
   */
  private PutCommand asSavedVersion(PutCommand put, GivenTimes times) {
    GivenVersion place = times.version().orElseThrow();
    long id = place.id().value();
    Instant limit = Instant.ofEpochMilli(put.nowMillis() + SavedVersion.MAX_MILLIS_AHEAD);
    boolean isFuture = Metadata.timeOf(id).isAfter(limit);
    boolean hasWrongDates =
        times.storedAt().orElse(Metadata.timeOf(id)).isAfter(limit)
            || place.ended().filter(limit::isBefore).isPresent();
    Instant stored =
        times
            .storedAt()
            .or(() -> times.modified().filter(any -> isFuture))
            .orElse(Metadata.timeOf(id));
    if (isFuture && !stored.isAfter(limit) && id > commands.view().lastVersion().version()) {
      commands
          .submitter()
          .watch()
          .prepareForVersion(LongMath.saturatedAdd(id, VERSION_IDS_PER_HOUR));
    }
    // A later date could lie after the change that replaces this version.
    Instant date = stored.isAfter(limit) ? Instant.ofEpochMilli(put.nowMillis()) : stored;
    GivenOrigin origin = place.origin().withHeld(times.isHeldVersion()).withStoredAt(date);
    return put.withModified(times.modified().orElse(date))
        .withPlacement(Optional.of(new SavedVersion(place.with(origin), hasWrongDates)));
  }
}
