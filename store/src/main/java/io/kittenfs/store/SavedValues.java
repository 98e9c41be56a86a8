package io.kittenfs.store;

import com.google.common.math.LongMath;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.model.history.GivenTimes;
import io.kittenfs.model.history.GivenVersion;
import io.kittenfs.store.command.AddVersionCommand;
import io.kittenfs.store.command.DatedPutCommand;
import io.kittenfs.store.command.PutCommand;
import io.kittenfs.store.command.RepairCommand;
import io.kittenfs.store.command.SavedObjectCommand;
import io.kittenfs.store.command.StoreCommand;
import io.kittenfs.store.record.PutOutcome;
import io.kittenfs.wire.Releases;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * Chooses the command for a value that brings its own times, as those of a restore or an import do.
 * Thread-safe.
 */
record SavedValues(Commands commands) {
  private static final long VERSION_IDS_PER_HOUR =
      Duration.ofHours(1).toMillis() * Metadata.VERSIONS_PER_MILLI;

  /** Refuses times that a worker of the previous release could not store. */
  void requireFormat(GivenTimes times) {
    if (times.needFormat7() && !hasFormat7()) {
      throw Releases.notUpgraded();
    }
  }

  private boolean hasFormat7() {
    return commands.options().commonFormat().getAsInt() >= Releases.PREVIOUS_FORMAT;
  }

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
    return isDatedEarlier && commands.options().commonFormat().getAsInt() >= Releases.FORMAT
        ? fields.with(RepresentationFields.ARRIVED_AT, now.toString())
        : fields.without(RepresentationFields.ARRIVED_AT);
  }

  /** The command that stores a value with given times; the put itself if no times are given. */
  StoreCommand<PutOutcome> command(GivenTimes times, PutCommand put) {
    return commandWithGivenTimes(
        times.version().isEmpty() || commands.view().hasFormat6() ? times : times.withoutOrigin(),
        put);
  }

  private StoreCommand<PutOutcome> commandWithGivenTimes(GivenTimes times, PutCommand put) {
    if (times.isEmpty()) {
      return put;
    }
    Optional<Long> expires = times.expires().map(Instant::toEpochMilli);
    if (expires.isPresent() && expires.get() <= put.nowMillis()) {
      throw new KittenException(
          ErrorCode.GONE, "This value has expired already. Nothing was stored.");
    }
    if (times.isRepair()) {
      return new RepairCommand(times.version().orElseThrow().id().value(), put);
    }
    if (times.version().isPresent() && !times.isObject()) {
      return addVersionCommand(times, put);
    }
    DatedPutCommand dated =
        new DatedPutCommand(
            times.modified().map(Instant::toEpochMilli).orElse(put.nowMillis()),
            expires.orElse(0L),
            put);
    return times.isObject()
        ? new SavedObjectCommand(times.version().orElseThrow().origin().storedBy(), dated)
        : dated;
  }

  /**
   * The command that adds a version from a backup. An id that lies in the future is accepted if the
   * value's own date does not, since a clock that was ahead has then assigned the id. The other ids
   * of that backup lie near it, so the store skips past them as well.
   */
  private StoreCommand<PutOutcome> addVersionCommand(GivenTimes times, PutCommand put) {
    if (!hasFormat7()) {
      return new AddVersionCommand(times.withoutFormat7(), put);
    }
    GivenVersion place = times.version().orElseThrow();
    long id = place.id().value();
    Instant limit = Instant.ofEpochMilli(put.nowMillis() + AddVersionCommand.MAX_MILLIS_AHEAD);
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
    return new AddVersionCommand.OfFormat7(
        times.withoutFormat7(),
        times.isHeldVersion(),
        // A later date could lie after the change that replaces this version.
        stored.isAfter(limit) ? put.nowMillis() : stored.toEpochMilli(),
        hasWrongDates,
        put);
  }
}
