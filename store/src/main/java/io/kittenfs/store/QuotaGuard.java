package io.kittenfs.store;

import com.google.common.collect.Multimaps;
import com.google.common.math.LongMath;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.error.Refusal;
import io.kittenfs.log.CommandLog;
import io.kittenfs.model.Key;
import io.kittenfs.model.PartKey;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.model.bucket.Quota;
import io.kittenfs.model.bucket.Usage;
import io.kittenfs.model.bucket.Versioning;
import io.kittenfs.model.cluster.ThreadBudget;
import io.kittenfs.store.database.OwnedSlots;
import io.kittenfs.store.record.BucketShare;
import io.kittenfs.store.record.Layer;
import io.kittenfs.store.record.Overhead;
import io.kittenfs.store.record.StoreView;
import io.kittenfs.store.record.StoredRecord;
import io.kittenfs.store.runtime.StoreOptions;
import io.kittenfs.tasks.Backoff;
import io.kittenfs.tasks.Scheduler;
import io.kittenfs.wire.UsagePage;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Keeps the groups of a cluster together within the quota of a bucket. Each command is checked
 * against what its own store holds, which is all that a store with all slots needs. Thread-safe.
 *
 * <p>The leader of a store with only some slots reserves the room for a write, and then asks all
 * groups what they hold and have reserved. So of two writes in different groups, at least one sees
 * the other. With the answer, it allows itself its slots' share of a hundredth of the quota without
 * asking again. Other groups do not know of these allowances, so their sum is the most by which a
 * bucket exceeds its quota.
 *
 * <p>Slots whose group does not answer are assumed to hold their even share of the quota, so that
 * the other groups can continue.
 */
public final class QuotaGuard {
  private static final int PERCENT = 100;

  /** A body of up to this size stays in memory while it arrives. */
  private static final int SMALL_BYTES = 64 << 10;

  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final Backoff BACKOFF = new Backoff(Duration.ofMillis(8), Duration.ofMillis(500));

  private final StoreView view;
  private final CommandLog log;
  private final OwnedSlots owned;
  private final StoreOptions options;
  private final Scheduler scheduler;
  private final RandomGenerator random;
  private final Map<String, QuotaAccount> accounts = new ConcurrentHashMap<>();
  private final Semaphore waiterPermits = new Semaphore(ThreadBudget.THREADS_FOR_QUOTA_CHECKS);

  /**
   * A write to a bucket with a quota.
   *
   * @param holds whether the replaced value is held, and so still counts against the quota
   * @param isUndo whether the limits of {@link Quota#allowsUndo} apply
   * @param credit see {@link PartKey#withQuotaCredit}
   */
  public record QuotaDemand(
      Key key, String bucket, Usage size, boolean holds, boolean isUndo, long credit) {
    /** This demand for a write that may exceed the quota as far as an undo may. */
    public QuotaDemand withLimitsOfUndo() {
      return new QuotaDemand(key, bucket, size, holds, true, credit);
    }

    boolean fits(Quota quota, Usage used, Usage growth) {
      return isUndo ? quota.allowsUndo(used, growth) : quota.allows(credited(used), growth);
    }

    Usage credited(Usage used) {
      return used.minus(Usage.of(0, credit));
    }
  }

  QuotaGuard(
      StoreView view,
      CommandLog log,
      OwnedSlots owned,
      StoreOptions options,
      Scheduler scheduler,
      RandomGenerator random) {
    this.view = view;
    this.log = log;
    this.owned = owned;
    this.options = options;
    this.scheduler = scheduler;
    this.random = random;
  }

  /** What storing a value needs; empty if its bucket has no quota. */
  public Optional<QuotaDemand> ofPut(
      Key key, RepresentationFields fields, long size, boolean holdsOldValue) {
    if (view.rulesVersion() == 0) {
      return Optional.empty();
    }
    BucketShare share = BucketShare.of(key, fields, size);
    return ifLimited(
        new QuotaDemand(
            key,
            share.bucket(),
            share.usage().withOverheadBytes(Overhead.bytesOf(key, fields)),
            holdsOldValue,
            false,
            PartKey.quotaCreditOf(key, fields)));
  }

  /** What a write needs that adds only overhead, such as tags or the beginning of an upload. */
  public Optional<QuotaDemand> ofOverhead(Key key, Overhead overhead) {
    return ifLimited(new QuotaDemand(key, overhead.bucket(), overhead.usage(), false, false, 0));
  }

  private Optional<QuotaDemand> ifLimited(QuotaDemand demand) {
    return view.quota(demand.bucket()).equals(Quota.NONE) ? Optional.empty() : Optional.of(demand);
  }

  /** By how much a write would change its bucket now. */
  private Usage growth(QuotaDemand demand) {
    Usage size = demand.size();
    Key key = demand.key();
    int slot = key.hash().slot(options.slots());
    return view.record(Layer.VALUES, slot, view.slot(slot).generation(), key.hash())
        .map(StoredRecord::metadata)
        .filter(any -> size.objects() > 0 || size.bytes() > 0)
        .filter(replaced -> !replaced.hasId() && view.versioning(key) != Versioning.ENABLED)
        .map(replaced ->
            BucketShare.of(Layer.VALUES, replaced)
                .usage()
                .withOverheadBytes(Overhead.bytesOf(key, replaced.fields())))
        .map(freed -> demand.holds() ? Usage.of(freed.objects(), 0) : freed)
        .map(size::minus)
        .orElse(size);
  }

  /** Begins to check a body against the quota while its bytes arrive. */
  public IncomingBodyCheck beginIncomingBodyCheck(
      Key key, RepresentationFields fields, boolean holdsOldValue) {
    return new IncomingBodyCheck(size -> ofPut(key, fields, size, holdsOldValue));
  }

  /**
   * A request body that is arriving. All arriving bodies of a bucket together take no more than its
   * quota. Used by one thread, which closes this object once the value is stored or abandoned.
   */
  public final class IncomingBodyCheck implements AutoCloseable {
    private final LongFunction<Optional<QuotaDemand>> demandForSize;
    private AtomicLong arrivingBytesOfBucket = new AtomicLong();
    private long countedBytes;
    private long checkedUpToBytes = -1;

    private IncomingBodyCheck(LongFunction<Optional<QuotaDemand>> demandForSize) {
      this.demandForSize = demandForSize;
    }

    /** Refuses a size that would not fit now. A value that passes may still be refused. */
    public void expect(long size) {
      if (size > countedBytes || checkedUpToBytes < 0) {
        demandForSize.apply(size).ifPresent(demand -> expect(demand, size));
      }
    }

    private void expect(QuotaDemand demand, long size) {
      if (size > SMALL_BYTES) {
        arrivingBytesOfBucket = account(demand.bucket()).arrivingBytes;
        arrivingBytesOfBucket.addAndGet(size - countedBytes);
        countedBytes = size;
      }
      if (size
          > checkedUpToBytes) { // A body of unknown length is checked again when it has doubled.
        checkedUpToBytes =
            Math.min(LongMath.saturatedMultiply(2, size), largestFittingSize(demand, countedBytes));
      }
    }

    @Override
    public void close() {
      arrivingBytesOfBucket.addAndGet(-countedBytes);
      countedBytes = 0;
    }
  }

  /**
   * Refuses a write that does not fit, and otherwise returns a size up to which it would still fit.
   *
   * @param ownArrivingBytes the bytes that this write adds to the arriving bodies of its bucket
   */
  private long largestFittingSize(QuotaDemand demand, long ownArrivingBytes) {
    String bucket = demand.bucket();
    long size = demand.size().bytes();
    if (!hasAllSlots()
        && account(bucket)
            .allowanceCovers(
                demand.size().plus(Usage.of(0, arrivingBytes(bucket) - ownArrivingBytes)),
                allowanceConditions(bucket))) {
      return size;
    }
    Quota quota = view.quota(bucket);
    Optional<UsagePage> all =
        hasAllSlots()
            ? Optional.empty()
            : Optional.of(withWaiterPermit(() -> options.buckets().usage().apply(bucket)));
    Usage used =
        demand.credited(
            all.map(page -> page.of(bucket)).orElseGet(() -> log.read(() -> view.usage(bucket))));
    Usage growth = growth(demand);
    quota.require(bucket, used, growth);
    if (ownArrivingBytes > 0
        && all.map(UsagePage::receiving).orElse(arrivingBytes(bucket))
            > Math.max(ownArrivingBytes, quota.maxBytes())) {
      throw unavailable(
          "The uploads to the bucket " + bucket + " that are under way fill its quota.");
    }
    return LongMath.saturatedAdd(
        Math.max(0, LongMath.saturatedSubtract(quota.maxBytes(), used.bytes())),
        size - growth.bytes());
  }

  /** Admits a write without waiting, if that is possible. */
  public Optional<Admission> tryAdmit(QuotaDemand demand) {
    Admission admission = new Admission();
    return hasAllSlots() || tryAllowance(demand.bucket(), demand.size(), admission)
        ? Optional.of(admission)
        : Optional.empty();
  }

  /**
   * Admits or refuses writes to different keys. The other groups are asked once for all writes to
   * one bucket.
   */
  public Admission admit(List<QuotaDemand> demands) {
    Admission admission = new Admission();
    if (demands.isEmpty() || hasAllSlots()) {
      return admission;
    }
    log.requireLeader();
    try {
      Multimaps.index(demands, demand -> demand.bucket())
          .asMap()
          .forEach((bucket, some) -> admit(bucket, some, admission));
      return admission;
    } catch (RuntimeException e) {
      admission.close();
      throw e;
    }
  }

  private void admit(String bucket, Collection<QuotaDemand> demands, Admission admission) {
    Usage size = demands.stream().map(it -> it.size()).reduce(Usage.ZERO, Usage::plus);
    long end = scheduler.nanoTime() + TIMEOUT.toNanos();
    BooleanSupplier isLate = () -> scheduler.nanoTime() - end >= 0;
    Supplier<Boolean> attempt =
        () ->
            tryAllowance(bucket, size, admission)
                || (!isLate.getAsBoolean()
                    && tryDecideByAskingGroups(bucket, demands, size, admission));
    Duration pause = BACKOFF.first();
    while (!tryAllowance(bucket, size, admission)
        && !withWaiterPermit(() -> account(bucket).usageQueryLock.call(attempt))) {
      if (isLate.getAsBoolean()) {
        demands.forEach(demand ->
            admission.refuse(
                demand.key(),
                unavailable(
                    "Other writes are taking the last room of the bucket " + bucket + ".")));
        return;
      }
      scheduler.sleepUninterruptibly(
          Duration.ofMillis(1L + random.nextInt((int) pause.toMillis())));
      pause = BACKOFF.pauseAfter(pause);
    }
  }

  private boolean tryAllowance(String bucket, Usage size, Admission admission) {
    QuotaAccount account = account(bucket);
    boolean isCovered = account.tryReserve(size, allowanceConditions(bucket));
    if (isCovered) {
      admission.releaseOnClose(account, size);
    }
    return isCovered;
  }

  /**
   * Asks all groups for their usage, and admits or refuses each write. Returns false, deciding
   * nothing, if the outcome depends on writes in progress.
   */
  private boolean tryDecideByAskingGroups(
      String bucket, Collection<QuotaDemand> demands, Usage size, Admission admission) {
    QuotaAccount account = account(bucket);
    QuotaAccount.AllowanceConditions basis = allowanceConditions(bucket);
    Quota quota = basis.quota();
    account.setAllowance(Usage.ZERO, basis);
    account.reserve(size);
    try {
      UsagePage all = options.buckets().usage().apply(bucket);
      Usage silent = quota.fractionOfLimits(all.missingSlots(), options.slots());
      // At least zero: if this group has not answered, the sum lacks this reservation, too.
      Usage underWay = all.reserved().minus(size).combine(Usage.ZERO, Math::max);
      Usage used = all.of(bucket);
      Usage admitted = Usage.ZERO;
      Map<Key, KittenException> refusals = new HashMap<>();
      for (QuotaDemand demand : demands) {
        Usage growth = growth(demand);

        if (!demand.fits(quota, used.plus(silent), growth)) {
          refusals.put(demand.key(), refusal(demand, quota, used, growth));
        } else if (!demand.fits(quota, used.plus(silent).plus(underWay), growth)) {
          return false;
        } else {
          // A write that shrinks its bucket may yet fail, so it makes no room for others.
          used = used.plus(growth.combine(Usage.ZERO, Math::max));
          admitted = admitted.plus(demand.size());
        }
      }
      refusals.forEach(admission::refuse);
      account.reserve(admitted);
      admission.releaseOnClose(account, admitted);
      account.setAllowance(allowance(basis, used.plus(silent).plus(underWay)), basis);
      return true;
    } finally {
      account.release(size);
    }
  }

  private Usage allowance(QuotaAccount.AllowanceConditions conditions, Usage usedQuota) {
    Quota quota = conditions.quota();
    Usage share = quota.fractionOfLimits(conditions.ownedSlots(), (long) PERCENT * options.slots());
    return share.combine(quota.limits().minus(usedQuota), Math::min);
  }

  private static KittenException refusal(
      QuotaDemand demand, Quota quota, Usage used, Usage growth) {
    String bucket = demand.bucket();
    try {
      if (demand.isUndo()) {
        quota.requireForUndo(bucket, used, growth);
      } else {
        quota.require(bucket, demand.credited(used), growth);
      }
      return unavailable(
          "Some disks do not answer, and the others hold their share of the quota of the bucket "
              + bucket
              + ".");
    } catch (Refusal e) {
      return e;
    }
  }

  private <T> T withWaiterPermit(Supplier<T> query) {
    if (!waiterPermits.tryAcquire()) {
      throw unavailable("Too many writes wait for the check of a quota.");
    }
    try {
      return query.get();
    } finally {
      waiterPermits.release();
    }
  }

  private static KittenException unavailable(String why) {
    return new KittenException(ErrorCode.UNAVAILABLE, why + " Nothing was stored; try again.");
  }

  private boolean hasAllSlots() {
    return owned.count() == options.slots();
  }

  private QuotaAccount.AllowanceConditions allowanceConditions(String bucket) {
    return new QuotaAccount.AllowanceConditions(
        log.status().term(), owned.count(), view.quota(bucket));
  }

  private QuotaAccount account(String bucket) {
    return accounts.computeIfAbsent(bucket, first -> new QuotaAccount(scheduler));
  }

  /** The room that is reserved in a bucket for writes under way. */
  Usage reserved(String bucket) {
    QuotaAccount account = accounts.get(bucket);
    return account == null ? Usage.ZERO : account.reserved();
  }

  /** The bytes of the bodies that are arriving here for a bucket. */
  long arrivingBytes(String bucket) {
    QuotaAccount account = accounts.get(bucket);
    return account == null ? 0 : account.arrivingBytes.get();
  }
}
