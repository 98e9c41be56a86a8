package io.kittenfs.store.runtime;

import io.kittenfs.model.bucket.ClusterSettings;
import io.kittenfs.model.bucket.LockRule;
import io.kittenfs.wire.UsagePage;
import java.time.Duration;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * What a store needs to know of the buckets of its cluster.
 *
 * @param rules the settings as its worker last received them
 * @param usage asks all groups for their usage of buckets, and returns the page of that list which
 *     begins with the named bucket
 * @param maxRetention the longest time for which a version can be locked
 */
public record ClusterBuckets(
    Supplier<ClusterSettings> rules, Function<String, UsagePage> usage, Duration maxRetention) {
  /** For a store of no cluster. */
  public static final ClusterBuckets NONE =
      new ClusterBuckets(
          () -> ClusterSettings.NONE,
          bucket -> UsagePage.UNCOUNTED,
          LockRule.DEFAULT_MAX_RETENTION);
}
