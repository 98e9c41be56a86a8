package io.kittenfs.commands.buckets;

import io.kittenfs.commands.Display;
import io.kittenfs.model.bucket.Quota;
import io.kittenfs.model.bucket.Usage;
import io.kittenfs.wire.BucketInfo;
import java.util.Optional;

/** Describes what a new quota means for a bucket now. */
final class QuotaReport {
  private QuotaReport() {}

  /** The warning for a bucket that has no room left; empty if it has some. */
  static Optional<String> of(BucketInfo bucket) {
    Usage used = bucket.usage();
    if (used == null) {
      return Optional.of(
          "It is not known yet whether the bucket %1$s fits its quota. `kittenfs bucket info %1$s` will show that."
              .formatted(bucket.name()));
    }

    Quota quota = bucket.settings().quota();
    if (used.bytes() >= quota.maxBytes()) {
      return warning(
          bucket,
          used.bytes() > quota.maxBytes(),
          Display.size(used.bytes()) + " of " + Display.size(quota.maxBytes()),
          "writes that add data");
    }
    if (used.objects() >= quota.maxObjects()) {
      return warning(
          bucket,
          used.objects() > quota.maxObjects(),
          "%,d of %s".formatted(used.objects(), Display.count(quota.maxObjects(), "object")),
          "new objects");
    }
    if (used.overheadBytes() >= quota.maxOverhead()) {
      return warning(
          bucket,
          used.overheadBytes() > quota.maxOverhead(),
          Display.size(used.overheadBytes())
              + " of "
              + Display.size(quota.maxOverhead())
              + " for names and headers",
          "new objects");
    }
    return Optional.empty();
  }

  private static Optional<String> warning(
      BucketInfo bucket, boolean isOver, String usage, String refused) {
    return Optional.of(
        "The bucket %s is %s its quota (%s), and takes no %s now. Nothing was deleted; raise the quota, or free space."
            .formatted(bucket.name(), isOver ? "over" : "at", usage, refused));
  }
}
