package io.kittenfs.keys;

import io.kittenfs.model.Metadata;
import io.kittenfs.model.VersionTag;
import java.time.Instant;
import java.util.Optional;

/**
 * The value that a key has after a write. The other components are as in {@link Metadata}.
 *
 * @param isNew whether a put has created the key
 */
public record WriteResult(
    boolean isNew,
    String etag,
    Optional<String> md5,
    long size,
    Instant created,
    Instant modified,
    Optional<Instant> expires,
    Optional<VersionTag> version)
    implements WriteReceipt {
  /** The result of a write that has stored this value. */
  public static WriteResult of(Metadata stored, boolean isNew) {
    return new WriteResult(
        isNew,
        stored.etag(),
        stored.fields().md5OfValueOrParts(),
        stored.size(),
        stored.created(),
        stored.modified(),
        stored.expires(),
        stored.versionTag());
  }

  @Override
  public ValueTags tags() {
    return new ValueTags(etag, md5, version);
  }

  @Override
  public WriteResult written() {
    return this;
  }
}
