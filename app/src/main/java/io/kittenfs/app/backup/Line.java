package io.kittenfs.app.backup;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kittenfs.api.ListingEntry;
import io.kittenfs.app.client.RemoteKeys;
import io.kittenfs.model.GivenTimes;
import io.kittenfs.model.Key;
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
  private static final String LATER = "later";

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

  ObjectNode json() {
    ObjectNode line = JsonNodeFactory.instance.objectNode();
    line.put("key", key.text()).put("etag", etag);
    times.modified().ifPresent(time -> line.put("modified_at", time.toString()));
    times.expires().ifPresent(time -> line.put("expires_at", time.toString()));
    return ofFirstRun.isPresent() ? ofFirstRun.get().json().set(LATER, line) : line;
  }

  static Line of(JsonNode json) {
    Line line =
        new Line(
            Key.of(json.path("key").asText()), json.path("etag").asText(), RemoteKeys.times(json));
    return json.has(LATER) ? of(json.get(LATER)).replacing(Optional.of(line)) : line;
  }
}
