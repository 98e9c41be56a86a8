package io.kittenfs.app.backup;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.google.common.base.Strings;
import io.kittenfs.api.ListingEntry;
import io.kittenfs.model.GivenTimes;
import io.kittenfs.model.Key;
import java.time.Instant;
import java.util.Optional;

/**
 * A key in a list of a backup.
 *
 * @param etag the version of its value; empty text if the value could not be read
 * @param times as they were when the list was written: an expiry can change without the version.
 *     Empty in backups that have only the header {@link Archive#EXPIRES}
 * @param ofFirstRun what earlier releases read instead, if the value is in a later run
 */
record Line(Key key, String etag, GivenTimes times, Optional<Line> ofFirstRun) {
  /** A line as it is stored. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record Json(String key, String etag, Instant modifiedAt, Instant expiresAt, Json later) {}

  Line(Key key, String etag, GivenTimes times) {
    this(key, etag, times, Optional.empty());
  }

  static Line ofUnsaved(Key key) {
    return new Line(key, "", GivenTimes.NONE);
  }

  /** A held value has no ETag, so its content and its time stand for its version. */
  static Line ofHeld(ListingEntry held) {
    return new Line(
        Key.of(held.key()),
        held.digest() + " " + held.modifiedAt(),
        new GivenTimes(Optional.of(held.modifiedAt()), Optional.ofNullable(held.expiresAt())));
  }

  boolean isSaved() {
    return !etag.isEmpty();
  }

  /** This line for a value in a later run, in place of the one that the key had. */
  Line replacing(Optional<Line> former) {
    Line first = former.map(line -> line.ofFirstRun.orElse(line)).orElse(ofUnsaved(key));
    return new Line(key, etag, times, Optional.of(first));
  }

  Json json() {
    return ofFirstRun.isPresent() ? ofFirstRun.get().json(json(null)) : json(null);
  }

  private Json json(Json later) {
    return new Json(
        key.text(), etag, times.modified().orElse(null), times.expires().orElse(null), later);
  }

  static Line of(Json json) {
    Line line =
        new Line(
            Key.of(Strings.nullToEmpty(json.key())),
            Strings.nullToEmpty(json.etag()),
            new GivenTimes(
                Optional.ofNullable(json.modifiedAt()), Optional.ofNullable(json.expiresAt())));
    return json.later() == null ? line : of(json.later()).replacing(Optional.of(line));
  }
}
