package io.kittenfs.wire.feed;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kittenfs.api.ListingEntry;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.model.Key;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.VersionId;
import io.kittenfs.wire.ListedKey;
import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;

/**
 * A new value of a key, or its removal.
 *
 * @param sequence grows with each change of the key; a version
 * @param value null for a removal
 * @param fields the header fields of the value
 * @param version the id of the value or of the delete marker; null without one
 * @param author the name of the token that made the change; empty text if that is unknown
 * @param date null if the sequence tells the time
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ObjectChange(
    String key,
    long sequence,
    ListingEntry value,
    Map<String, String> fields,
    String version,
    String author,
    Instant date) {
  /** Requires an author, so that an entry of a plain feed is not mistaken for an object change. */
  public ObjectChange {
    Objects.requireNonNull(author, "author");
  }

  /** The change that has stored a value. */
  public static ObjectChange stored(Metadata value, long sequence, Instant date) {
    return new ObjectChange(
        value.key().text(),
        sequence,
        ListedKey.entryOf(value),
        value.fields().values(),
        value.hasId() ? new VersionId(value.historyId()).text() : null,
        value.origin().sender(),
        date);
  }

  /** When the change happened. */
  public Instant happenedAt() {
    return date == null ? Metadata.timeOf(sequence) : date;
  }

  /** Reads an entry of a page. */
  public static ObjectChange of(ListedKey listed) {
    try {
      return WireJson.read(listed.json().getBytes(StandardCharsets.UTF_8), ObjectChange.class);
    } catch (IOException e) {
      throw new KittenException(
          ErrorCode.CONFLICT, "Events need the same version of KittenFS on all machines.", e);
    }
  }

  /** This change as an entry of a page. */
  public ListedKey toListedKey() {
    return new ListedKey(Key.of(key), WireJson.text(this));
  }
}
