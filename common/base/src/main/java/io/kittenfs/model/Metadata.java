package io.kittenfs.model;

import com.google.common.hash.HashCode;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.Base64;
import java.util.Optional;

/**
 * The metadata of a stored value.
 *
 * @param key the key of the value
 * @param version never repeats for a key; see {@link #etag}
 * @param created when the key was first stored since it last did not exist
 * @param modified when this value was stored
 * @param fields as they were put; they include a type
 * @param size the size of the value in bytes
 * @param digest nearly always the SHA-256 of the value; see {@link ValueDigests}
 * @param expires when the key expires; empty for never
 */
@RecordBuilder
public record Metadata(
    Key key,
    long version,
    Instant created,
    Instant modified,
    RepresentationFields fields,
    long size,
    HashCode digest,
    Optional<Instant> expires,
    Origin origin)
    implements MetadataBuilder.With {
  /**
   * The number of versions for each millisecond, so that about a million writes per millisecond
   * stay in order.
   */
  public static final int VERSIONS_PER_MILLI = 1 << 20;

  private static final String DIGEST_PREFIX = "sha-256=:";

  /** The metadata of a value without an {@link Origin}. */
  public Metadata(
      Key key,
      long version,
      Instant created,
      Instant modified,
      RepresentationFields fields,
      long size,
      HashCode digest,
      Optional<Instant> expires) {
    this(key, version, created, modified, fields, size, digest, expires, Origin.NONE);
  }

  /**
   * The id that orders the history of the key: the version at which this value became the present
   * one.
   */
  public long historyId() {
    return origin.born() == 0 ? version : origin.born();
  }

  /**
   * Whether this entry has an S3 version id. An entry stored while versioning was off or suspended
   * has none, and S3 calls it the version {@code null}.
   */
  public boolean hasId() {
    return origin.is(Origin.Trait.HAS_ID);
  }

  /** Whether this entry is a delete marker instead of a value. */
  public boolean isMarker() {
    return origin.is(Origin.Trait.MARKER);
  }

  /** What S3 calls this version. */
  public VersionId versionId() {
    return hasId() ? new VersionId(historyId()) : VersionId.NULL;
  }

  /**
   * The version id and the marker flag of this entry. Empty for a value that is the version {@code
   * null}, as all values are without versioning.
   */
  public Optional<VersionTag> versionTag() {
    return hasId() || isMarker()
        ? Optional.of(new VersionTag(versionId(), isMarker()))
        : Optional.empty();
  }

  /**
   * The time that a version number or an id encodes. The real times of a value differ from it if
   * the value {@linkplain #hasOwnDates records them separately}.
   */
  public static Instant timeOf(long version) {
    return Instant.ofEpochMilli(version / VERSIONS_PER_MILLI);
  }

  /** The type of the value. */
  public String contentType() {
    return fields.contentType().orElseThrow();
  }

  /** The SHA-256 of a value in the format of Repr-Digest (RFC 9530). */
  public static String reprDigestOf(HashCode sha256) {
    return DIGEST_PREFIX + Base64.getEncoder().encodeToString(sha256.asBytes()) + ":";
  }

  /**
   * The inverse of {@link #reprDigestOf}.
   *
   * @throws IllegalArgumentException for any other text
   */
  public static HashCode parseReprDigest(String text) {
    int end = text.length() - 1;
    if (!text.startsWith(DIGEST_PREFIX) || text.indexOf(':', DIGEST_PREFIX.length()) != end) {
      throw new IllegalArgumentException("not a single SHA-256");
    }
    return HashCode.fromBytes(
        Base64.getDecoder().decode(text.substring(DIGEST_PREFIX.length(), end)));
  }

  /** When the value got its {@link #historyId}. */
  public Instant stored() {
    return hasOwnDates() ? Instant.ofEpochMilli(origin.dates().stored()) : timeOf(historyId());
  }

  /**
   * When the value got its version. For a former value, that is when it was deleted or replaced.
   */
  public Instant written() {
    return hasOwnDates() ? Instant.ofEpochMilli(origin.dates().written()) : timeOf(version);
  }

  /**
   * Whether {@link #stored} and {@link #written} are recorded separately, because the id and the
   * version do not show these times.
   */
  public boolean hasOwnDates() {
    return !origin.dates().equals(Origin.WriteTimes.NONE);
  }

  /** A copy with these times, in milliseconds since 1970. */
  public Metadata withDates(long storedAtMillis, long writtenAtMillis) {
    boolean areShown =
        storedAtMillis == historyId() / VERSIONS_PER_MILLI
            && writtenAtMillis == version / VERSIONS_PER_MILLI;
    return withOrigin(
        origin.withDates(
            areShown
                ? Origin.WriteTimes.NONE
                : new Origin.WriteTimes(storedAtMillis, writtenAtMillis)));
  }

  /** The entity tag (RFC 9110, section 8.8.3) of this value, quotes included. */
  public String etag() {
    return etagOf(version);
  }

  /**
   * Whether this is an entity tag of this value: the usual one, or its MD5, which S3 clients use.
   */
  public boolean matchesEtag(String tag) {
    return tag.equals(etag()) || fields.isMd5Tag(tag);
  }

  /** The MD5 of the value in hex, if its PUT has asked for it. */
  public Optional<String> md5() {
    return fields.md5();
  }

  static String etagOf(long version) {
    return '"' + Long.toHexString(version) + '"';
  }
}
