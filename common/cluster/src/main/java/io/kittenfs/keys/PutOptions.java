package io.kittenfs.keys;

import com.google.common.hash.HashCode;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.model.history.GivenTimes;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.Optional;

/**
 * How a value is stored.
 *
 * @param fields stored with the value; without a type, the owner guesses one from key and content
 * @param wantsMd5 whether to store the MD5 of the value with it
 * @param ttl the time after which the key expires; empty for never
 * @param digests the digests that the body and the value must have
 * @param isForm whether the body is a form of the type in the fields, which contains the value
 * @param overdraws whether the write may exceed the quota as far as an undo may. A move needs this
 *     until it has deleted its source
 */
@RecordBuilder
public record PutOptions(
    ChangeOptions change,
    RepresentationFields fields,
    boolean wantsMd5,
    Optional<Duration> ttl,
    GivenTimes times,
    DigestClaims digests,
    boolean isForm,
    boolean overdraws)
    implements PutOptionsBuilder.With {
  /**
   * The options for a value with these fields. If the fields have an MD5, it is dropped and
   * computed again from the value.
   *
   * @throws io.kittenfs.error.KittenException as {@link RepresentationFields#checked}
   */
  public static PutOptions of(RepresentationFields fields) {
    return new PutOptions(
        ChangeOptions.NONE,
        RepresentationFields.checked(fields.without(RepresentationFields.MD5).values()),
        fields.md5().isPresent(),
        Optional.empty(),
        GivenTimes.NONE,
        DigestClaims.NONE,
        false,
        false);
  }

  /** The options for a value whose only field is its content type. */
  public static PutOptions ofType(String contentType) {
    return of(RepresentationFields.ofType(contentType));
  }

  /** These options with the given content type, unless they have one already. */
  public PutOptions withDefaultType(String contentType) {
    return fields.contentType().isPresent() ? this : withFields(fields.withType(contentType));
  }

  /** These options with the SHA-256 that the value must have. */
  public PutOptions withDigest(Optional<HashCode> sha256) {
    return withDigests(DigestClaims.ofSha256(sha256));
  }
}
