package io.kittenfs.kv;

import com.google.common.base.Ticker;
import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import io.kittenfs.access.AccountChange;
import io.kittenfs.keys.BucketDirectory;
import io.kittenfs.keys.RuleChanges;
import io.kittenfs.model.InternalKeys;
import io.kittenfs.model.ListScope;
import io.kittenfs.model.PastBucket;
import io.kittenfs.model.SettingsChange;
import io.kittenfs.model.Span;
import io.kittenfs.tasks.Scheduler;
import io.kittenfs.wire.Releases;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Tells the names of {@link PastBucket}s from those of real buckets, which earlier releases could
 * create. Thread-safe.
 */
final class PastNames {
  /** Only an operator can bring such a bucket into being. */
  private static final Duration REMEMBERED = Duration.ofMinutes(1);

  private static final int MAX_REMEMBERED = 1_000;

  private final BucketDirectory real;
  private final Cache<PastBucket, Boolean> free;

  /**
   * They never become the past on this node: a request may have been admitted for the real bucket.
   */
  private final Set<PastBucket> taken = ConcurrentHashMap.newKeySet();

  PastNames(BucketDirectory real, Scheduler scheduler) {
    this.real = real;
    this.free =
        CacheBuilder.newBuilder()
            .maximumSize(MAX_REMEMBERED)
            .expireAfterWrite(REMEMBERED)
            .ticker(
                new Ticker() {
                  @Override
                  public long read() {
                    return scheduler.nanoTime();
                  }
                })
            .build();
  }

  /** The past that a key or a prefix is in. Waits only if it has such a name. */
  Optional<PastBucket> of(String start) {
    return PastBucket.namedIn(start).filter(this::isFree);
  }

  private boolean isFree(PastBucket named) {
    if (!taken.contains(named) && free.getIfPresent(named) == null) {
      if (exists(named)) {
        taken.add(named);
      } else if (real.keys().gaps(named.bucket() + "/").completeFrom() >= Span.OPEN) {
        throw Releases.notUpgraded();
      } else {
        free.put(named, true);
      }
    }
    return !taken.contains(named);
  }

  private boolean exists(PastBucket named) {
    return real.isReal(named.name())
        || real.keys().hasAny(ListScope.of(named.name() + "/").as(ListScope.Kind.HISTORY));
  }

  /** Refuses a change of a key or of settings that would create a bucket of such a name. */
  void requireWritable(String start) {
    createdBy(start)
        .filter(named -> isFree(named) || !exists(named))
        .ifPresent(
            named -> {
              throw named.readOnly();
            });
  }

  /** The name that a key is in, or marks as that of a bucket. */
  static Optional<PastBucket> createdBy(String start) {
    return PastBucket.namedIn(
        start.startsWith(InternalKeys.BUCKETS)
            ? start.substring(InternalKeys.BUCKETS.length()) + "/"
            : start);
  }

  /** The same changes, after that check. */
  RuleChanges guarding(RuleChanges changes) {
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
