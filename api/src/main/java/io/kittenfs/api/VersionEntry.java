package io.kittenfs.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;

/**
 * An entry in the history of a key.
 *
 * @param version its id, by which it is read and restored
 * @param latest whether it is the newest one, and so the present value or the deletion of the key
 * @param nullVersion whether S3 calls it {@code null}, since it was stored without versioning
 * @param held whether a token with the right safe_write has deleted or replaced it
 * @param storedAt when it became the newest one
 * @param endedAt when it was deleted or replaced; null for the newest one
 * @param storedBy the name and the id of the token that stored it; null except for an admin
 * @param endedBy the same for the token that deleted or replaced it
 * @param value null for a delete marker and for a value that is lost
 * @param lock null for a version that has none
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record VersionEntry(
    String key,
    String version,
    Kind kind,
    boolean latest,
    boolean nullVersion,
    boolean held,
    Instant storedAt,
    Instant endedAt,
    String storedBy,
    String endedBy,
    ListingEntry value,
    Lock lock) {
  /**
   * What keeps a version from being removed.
   *
   * @param mode {@code governance} or {@code compliance}; null without a retention period
   * @param until the end of that period, which may have passed
   * @param daysAfter if positive, it is also locked while it is the present value, and for so many
   *     days after that
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Lock(String mode, Instant until, boolean legalHold, int daysAfter) {}

  /** What an entry is. */
  public enum Kind {
    /** The present value, or an old one that its bucket keeps. */
    @JsonProperty("version")
    VERSION,
    /** The deletion of the key, in a bucket with versions. */
    @JsonProperty("marker")
    MARKER,
    /** A former value that stays only as long as undo keeps it. */
    @JsonProperty("undo")
    UNDO,
    /**
     * The key had a value that is no longer kept. Appears only in a listing of an earlier point in
     * time.
     */
    @JsonProperty("lost")
    LOST
  }

  /** Returns a copy of this entry in which {@code storedBy} and {@code endedBy} are null. */
  public VersionEntry withoutTokens() {
    return new VersionEntry(
        key, version, kind, latest, nullVersion, held, storedAt, endedAt, null, null, value, lock);
  }
}
