package io.kittenfs.kv.past;

import com.google.common.base.Ticker;
import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import io.kittenfs.access.AccountChange;
import io.kittenfs.keys.BucketDirectory;
import io.kittenfs.keys.RuleChanges;
import io.kittenfs.model.InternalKeys;
import io.kittenfs.model.ListScope;
import io.kittenfs.model.Span;
import io.kittenfs.model.bucket.SettingsChange;
import io.kittenfs.model.history.PastBucket;
import io.kittenfs.tasks.Scheduler;
import io.kittenfs.wire.Releases;
import io.kittenfs.wire.UpgradeGate;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Distinguishes the names of {@link PastBucket}s from real buckets with such names, which a store
 * may have from before the names were reserved. Thread-safe.
 */
public final class PastNames {
  /**
   * How long this node remembers that no real bucket has a given name. Caching is safe because only
   * an operator can create a real bucket with such a name.
   */
  private static final Duration CACHE_DURATION = Duration.ofMinutes(1);

  private static final int MAX_CACHED_NAMES = 1_000;

  private final BucketDirectory realBuckets;
  private final Cache<PastBucket, Boolean> namesWithoutRealBucket;

  /**
   * The names that look like those of past buckets but belong to real buckets. This node never
   * treats them as past buckets afterwards, because a request may have been authorised for the real
   * bucket.
   */
  private final Set<PastBucket> namesOfRealBuckets = ConcurrentHashMap.newKeySet();

  public PastNames(BucketDirectory realBuckets, Scheduler scheduler) {
    this.realBuckets = realBuckets;
    this.namesWithoutRealBucket =
        CacheBuilder.newBuilder()
            .maximumSize(MAX_CACHED_NAMES)
            .expireAfterWrite(CACHE_DURATION)
            .ticker(
                new Ticker() {
                  @Override
                  public long read() {
                    return scheduler.nanoTime();
                  }
                })
            .build();
  }

  /**
   * The past bucket that contains a key or a prefix. Blocks only if the bucket's name has the form
   * of a past bucket.
   */
  public Optional<PastBucket> pastBucketOf(String keyOrPrefix) {
    return PastBucket.namedIn(keyOrPrefix).filter(this::hasNoRealBucket);
  }

  private boolean hasNoRealBucket(PastBucket pastBucket) {
    if (!namesOfRealBuckets.contains(pastBucket)
        && namesWithoutRealBucket.getIfPresent(pastBucket) == null) {
      if (existsAsRealBucket(pastBucket)) {
        namesOfRealBuckets.add(pastBucket);
      } else if (realBuckets.keys().gaps(pastBucket.bucket() + "/").completeFrom()
          >= Span.OPEN_END_MILLIS) {
        throw Releases.notUpgraded();
      } else {
        namesWithoutRealBucket.put(pastBucket, true);
      }
    }
    return !namesOfRealBuckets.contains(pastBucket);
  }

  private boolean existsAsRealBucket(PastBucket pastBucket) {
    return realBuckets.existsAsOrdinaryBucket(pastBucket.name())
        || realBuckets
            .keys()
            .hasAny(ListScope.of(pastBucket.name() + "/").withKind(ListScope.Kind.HISTORY));
  }

  /**
   * Refuses a change of a key or of settings that would create a real bucket with the name of a
   * past bucket.
   */
  void requireWritable(String keyOrPrefix) {
    bucketCreatedByWriteOf(keyOrPrefix)
        .filter(named -> hasNoRealBucket(named) || !existsAsRealBucket(named))
        .ifPresent(named -> {
          throw named.readOnlyError();
        });
  }

  /**
   * The name of the past bucket that a write of this key would create: as an object in that bucket,
   * or as its marker key.
   */
  static Optional<PastBucket> bucketCreatedByWriteOf(String keyOrPrefix) {
    return PastBucket.namedIn(
        keyOrPrefix.startsWith(InternalKeys.BUCKET_MARKER_PREFIX)
            ? keyOrPrefix.substring(InternalKeys.BUCKET_MARKER_PREFIX.length()) + "/"
            : keyOrPrefix);
  }

  /**
   * Wraps {@code changes} so that each change of settings first passes {@link #requireWritable}.
   */
  public RuleChanges withWritableCheck(RuleChanges changes) {
    return new RuleChanges() {
      @Override
      public void apply(SettingsChange change) {
        requireWritable(change.scope());
        changes.apply(change);
      }

      @Override
      public UpgradeGate upgrade() {
        return changes.upgrade();
      }

      @Override
      public Optional<Consumer<AccountChange>> accounts() {
        return changes.accounts();
      }

      @Override
      public void signOn(AccountChange change) {
        changes.signOn(change);
      }
    };
  }
}
