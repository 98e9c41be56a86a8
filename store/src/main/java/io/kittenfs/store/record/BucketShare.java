package io.kittenfs.store.record;

import io.kittenfs.model.BucketName;
import io.kittenfs.model.InternalKeys;
import io.kittenfs.model.Key;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.Origin;
import io.kittenfs.model.PartKey;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.model.bucket.Usage;
import java.util.Optional;

/**
 * What one record adds to the usage of a bucket. Immutable.
 *
 * @param bucket {@link #NO_BUCKET} for a key of no bucket
 * @param upload the multipart upload to which the record belongs, as {@link PartKey} identifies it;
 *     empty unless the record is a part of an upload
 */
public record BucketShare(String bucket, Usage usage, Optional<String> upload) {
  /**
   * The bucket name under which keys outside all buckets are counted, so that the counters of all
   * buckets add up to those of the generations.
   */
  public static final String NO_BUCKET = "";

  /**
   * The share of a present value. A part of an upload adds only bytes to its bucket, and no object.
   */
  public static BucketShare of(Key key, RepresentationFields fields, long size) {
    Optional<String> ofPart =
        InternalKeys.isInReservedFolder(key.text())
            ? fields.contentType().flatMap(PartKey::bucketIn)
            : Optional.empty();
    Optional<String> upload = ofPart.flatMap(bucket -> PartKey.of(key)).map(PartKey::upload);
    return upload.isPresent()
        ? new BucketShare(ofPart.orElseThrow(), ofUploadParts(size), upload)
        : new BucketShare(
            BucketName.of(key).orElse(NO_BUCKET), Usage.of(1, size), Optional.empty());
  }

  /** The share of a record in a layer that {@link #countsAgainstQuota}. */
  public static BucketShare of(Layer layer, Metadata value) {
    if (value.origin().is(Origin.Trait.LINK) || value.origin().is(Origin.Trait.UNDONE)) {
      // A version that only links to the bytes of another one, and a delete marker that was
      // undone, do not count against the bucket, so that restoring a version needs no quota.
      return new BucketShare(NO_BUCKET, Usage.of(1, 0), Optional.empty());
    }
    if (layer == Layer.VALUES) {
      return of(value.key(), value.fields(), value.size());
    }
    return new BucketShare(
        BucketName.of(value.key()).orElse(NO_BUCKET),
        layer == Layer.HELD
            ? new Usage(0, value.size(), value.size(), 0)
            : Usage.ofVersion(value.size()),
        Optional.empty());
  }

  /**
   * Whether the records of a layer count against quotas. Kept values do not, since they are removed
   * when space is needed.
   */
  public static boolean countsAgainstQuota(Layer layer) {
    return layer == Layer.VALUES || layer == Layer.HELD || layer == Layer.VERSIONS;
  }

  /** The usage of parts with this many bytes. */
  public static Usage ofUploadParts(long bytes) {
    return new Usage(0, bytes, 0, bytes);
  }
}
