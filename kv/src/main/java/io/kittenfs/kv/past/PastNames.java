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
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Distinguishes the names of {@link PastBucket}s from real buckets with such names, which earlier
 * releases could create. Thread-safe.
 */
public final class PastNames {
  /**
   * How long this node remembers that no real bucket has a given name. Caching is safe because only
   * an operator can create a real bucket with such a name.
   */
  private static final Duration CACHE_DURATION = Duration.ofMinutes(1);

  private static final int MAX_CACHED_NAMES = 1_000;

  private final BucketDirectory real;
  private final Cache<PastBucket, Boolean> namesWithoutRealBucket;

  /**
   * The names that look like those of past buckets but belong to real buckets. This node never
   * treats them as past buckets afterwards, because a request may have been authorised for the real
   * bucket.
   */
  private final Set<PastBucket> namesOfRealBuckets = ConcurrentHashMap.newKeySet();

  public PastNames(BucketDirectory real, Scheduler scheduler) {
    this.real = real;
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
  public Optional<PastBucket> of(String start) {
    return PastBucket.namedIn(start).filter(this::hasNoRealBucket);
  }

  private boolean hasNoRealBucket(PastBucket named) {
    if (!namesOfRealBuckets.contains(named) && namesWithoutRealBucket.getIfPresent(named) == null) {
      if (exists(named)) {
        namesOfRealBuckets.add(named);
      } else if (real.keys().gaps(named.bucket() + "/").completeFrom() >= Span.OPEN) {
        throw Releases.notUpgraded();
      } else {
        namesWithoutRealBucket.put(named, true);
      }
    }
    return !namesOfRealBuckets.contains(named);
  }

  private boolean exists(PastBucket named) {
    return real.existsLiterally(named.name())
        || real.keys().hasAny(ListScope.of(named.name() + "/").withKind(ListScope.Kind.HISTORY));
  }

  /**
   * Refuses a change of a key or of settings that would create a real bucket with the name of a
   * past bucket.
   */
  void requireWritable(String start) {
    createdBy(start)
        .filter(named -> hasNoRealBucket(named) || !exists(named))
        .ifPresent(
            named -> {
              throw named.readOnlyError();
            });
  }

  /**
   * The name of the past bucket that a write of this key would create: as an object in that bucket,
   * or as its marker key.
   */
  static Optional<PastBucket> createdBy(String start) {
    return PastBucket.namedIn(
        start.startsWith(InternalKeys.BUCKETS)
            ? start.substring(InternalKeys.BUCKETS.length()) + "/"
            : start);
  }

  /**
   * Wraps {@code changes} so that each change of settings first passes {@link #requireWritable}.
   */
  public RuleChanges guarding(RuleChanges changes) {
    return new RuleChanges() {
      @Override
      public void apply(SettingsChange change) {
        requireWritable(change.scope());
        changes.apply(change);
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
