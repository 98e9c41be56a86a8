package io.kittenfs.keys;

import com.google.common.hash.HashCode;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.model.ValueDigests;
import io.kittenfs.model.VersionTag;
import java.time.Instant;
import java.util.Optional;

/**
 * What readers know of a value. Its times have whole seconds, as in HTTP.
 *
 * @param etag with its quotes
 * @param expires empty for never
 * @param fields as they were put; they include a type
 * @param digest its SHA-256; empty from workers of the oldest supported release
 * @param version the version of the value; empty if it has no version id, as in a bucket without
 *     versioning
 * @param isDamaged whether the owner has found damage in its bytes. Only a head reports that
 */
public record ValueInfo(
    String etag,
    Instant modified,
    Optional<Instant> expires,
    RepresentationFields fields,
    long size,
    Optional<HashCode> digest,
    Optional<VersionTag> version,
    boolean isDamaged) {

  /** Describes a value without known damage. */
  public ValueInfo(
      String etag,
      Instant modified,
      Optional<Instant> expires,
      RepresentationFields fields,
      long size,
      Optional<HashCode> digest,
      Optional<VersionTag> version) {
    this(etag, modified, expires, fields, size, digest, version, false);
  }

  /** This description for a value whose bytes are damaged. */
  public ValueInfo asDamaged() {
    return new ValueInfo(etag, modified, expires, fields, size, digest, version, true);
  }

  /** Describes a stored value. */
  public static ValueInfo of(Metadata stored) {
    return new ValueInfo(
        stored.etag(),
        inSeconds(stored.modified()),
        stored.expires().map(ValueInfo::inSeconds),
        stored.fields(),
        stored.size(),
        Optional.of(stored.digest()).filter(ValueDigests::isSha256),
        stored.versionTag());
  }

  /** Whether this describes a delete marker rather than a value. */
  public boolean isMarker() {
    return version.filter(VersionTag::isMarker).isPresent();
  }

  private static Instant inSeconds(Instant time) {
    return Instant.ofEpochSecond(time.getEpochSecond());
  }

  /**
   * Whether an entity tag from a request identifies this value, by its ETag or by its MD5. Agrees
   * with {@link Metadata#matchesEtag}.
   */
  public boolean matchesEtag(String tag) {
    return tag.equals(etag) || fields.isMd5Tag(tag);
  }

  /** The fields that caches need, as in a 304 response. */
  public Validators validators() {
    return new Validators(
        etag,
        fields.md5OfValueOrParts(),
        modified,
        expires,
        Optional.ofNullable(fields.values().get(RepresentationFields.CACHE_CONTROL)),
        Optional.ofNullable(fields.values().get(RepresentationFields.S3_EXPIRES)));
  }
}
