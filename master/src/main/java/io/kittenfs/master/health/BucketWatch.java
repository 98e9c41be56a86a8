package io.kittenfs.master.health;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Maps;
import io.kittenfs.api.ClusterProblem;
import io.kittenfs.keys.ClusterKeys;
import io.kittenfs.model.BucketSettings;
import io.kittenfs.model.EventRule;
import io.kittenfs.model.PrefixRules;
import io.kittenfs.model.Quota;
import io.kittenfs.model.Usage;
import io.kittenfs.tasks.Scheduler;
import io.kittenfs.tasks.TaskQueue;
import io.kittenfs.wire.UsagePage;
import java.io.Closeable;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The usage of buckets, for problems and metrics. It asks the groups only when somebody wants it.
 * Those must not hang with a silent worker, so they get a recent answer if a new one takes long.
 * Thread-safe.
 */
public final class BucketWatch implements Closeable {
  private static final String LOCK_WITHOUT_QUOTA = "lock-without-quota";
  private static final String PUBLIC_UPLOADS = "public-uploads";
  private static final String NO_READ_EVENTS = "no-read-events";

  /** The types of the {@link #warnings}. */
  public static final ImmutableSet<String> WARNINGS =
      ImmutableSet.of(LOCK_WITHOUT_QUOTA, PUBLIC_UPLOADS, NO_READ_EVENTS);

  private static final Duration RECENT = Duration.ofSeconds(30);
  private static final Duration WAIT_WITH_RECENT = Duration.ofMillis(500);
  private static final Duration MAX_WAIT = Duration.ofSeconds(3);
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(1);

  /** The most buckets that {@code status} names. */
  private static final int MAX_PROBLEMS = 20;

  private final Supplier<PrefixRules> rules;
  private final ClusterKeys keys;
  private final Scheduler scheduler;
  private final TaskQueue queue;
  private volatile Optional<Answer> last = Optional.empty();

  /** Guarded by this. */
  private CompletableFuture<?> asking = CompletableFuture.completedFuture(null);

  /**
   * The figures for metrics.
   *
   * @param bucketsKnown false while groups count or do not answer; there are no buckets then
   * @param bucketsOmitted whether there are more buckets than these
   * @param bucket the first thousand by name, and all with a quota
   */
  public record Figures(boolean bucketsKnown, boolean bucketsOmitted, List<Bucket> bucket) {
    static final Figures UNKNOWN = new Figures(false, false, List.of());
  }

  /** The figures of one bucket. */
  public record Bucket(
      String bucket, @JsonUnwrapped Usage usage, @JsonUnwrapped(prefix = "quota_") Quota quota) {}

  private record Answer(Figures figures, long nanoTime) {}

  public BucketWatch(Supplier<PrefixRules> rules, ClusterKeys keys, Scheduler scheduler) {
    this.rules = rules;
    this.keys = keys;
    this.scheduler = scheduler;
    this.queue = new TaskQueue(scheduler, "bucket-usage");
  }

  /** The figures of now, or recent ones. */
  public Figures figures() {
    boolean unused =
        scheduler.awaitUninterruptibly(ask(), recent().isPresent() ? WAIT_WITH_RECENT : MAX_WAIT);
    return recent().orElse(Figures.UNKNOWN);
  }

  private Optional<Figures> recent() {
    return last.filter(it -> scheduler.nanoTime() - it.nanoTime() < RECENT.toNanos())
        .map(Answer::figures);
  }

  private synchronized CompletableFuture<?> ask() {
    if (asking.isDone()) {
      asking = queue.submit(() -> last = Optional.of(new Answer(read(), scheduler.nanoTime())));
    }
    return asking;
  }

  private Figures read() {
    SortedMap<String, Quota> quotas = rules.get().writeRules().quotas();
    SortedMap<String, Bucket> all = new TreeMap<>();
    UsagePage page = keys.usage("", UsagePage.MAX_BUCKETS);
    boolean omitted = page.next() != null || page.buckets().size() > UsagePage.MAX_BUCKETS;
    page.buckets().entrySet().stream()
        .limit(UsagePage.MAX_BUCKETS)
        .forEach(it -> all.put(it.getKey(), new Bucket(it.getKey(), it.getValue(), Quota.NONE)));
    for (Map.Entry<String, Quota> each : quotas.entrySet()) {
      String name = each.getKey();
      if (isKnown(page) && !page.reaches(name)) {
        page = keys.usage(name, UsagePage.MAX_BUCKETS);
      }
      all.put(name, new Bucket(name, page.of(name), each.getValue()));
    }
    return isKnown(page) ? new Figures(true, omitted, List.copyOf(all.values())) : Figures.UNKNOWN;
  }

  private static boolean isKnown(UsagePage page) {
    return page.counted() && page.missingSlots() == 0;
  }

  /** One for each bucket that has used nine tenths of its quota. */
  public List<ClusterProblem> problems(Predicate<String> isShown) {
    if (rules.get().writeRules().quotas().keySet().stream().noneMatch(isShown)) {
      return List.of();
    }
    return figures().bucket().stream()
        .filter(it -> isShown.test(it.bucket()))
        .flatMap(it -> it.quota().nearlyUsedUp(it.usage()).map(use -> problem(it, use)).stream())
        .limit(MAX_PROBLEMS)
        .toList();
  }

  private static ClusterProblem problem(Bucket full, String use) {
    return new ClusterProblem(
        "bucket-nearly-full",
        "The bucket " + full.bucket() + " has " + use + ".",
        "`kittenfs bucket info "
            + full.bucket()
            + "` shows what takes the room. "
            + full.quota().remedies(full.bucket(), full.usage()));
  }

  /** The risks of buckets, which are no faults. */
  public List<ClusterProblem> warnings(Predicate<String> isShown) {
    return Stream.of(
            warn(
                isShown,
                it -> it.lock().enabled() && it.quota().bytes() == null,
                bucket ->
                    new ClusterProblem(
                        LOCK_WITHOUT_QUOTA,
                        "The bucket "
                            + bucket
                            + " has a lock but no quota, so a stolen token can fill the disks with locked objects.",
                        "Set one with `kittenfs bucket set " + bucket + " --quota SIZE`.")),
            warn(
                isShown,
                it -> it.open().allowWrites(),
                bucket ->
                    new ClusterProblem(
                        PUBLIC_UPLOADS,
                        "Anybody may write to the bucket " + bucket + ".",
                        "Limit it with `kittenfs bucket set %1$s --quota SIZE`, or close it with `kittenfs public kv:%1$s/ --off`."
                            .formatted(bucket))),
            warn(
                isShown,
                it ->
                    it.events().stream().anyMatch(rule -> rule.events().contains(EventRule.READS)),
                bucket ->
                    new ClusterProblem(
                        NO_READ_EVENTS,
                        "A rule of the bucket "
                            + bucket
                            + " also asks for reads, but only uploads and deletions are sent.",
                        "Replace it by one with `mc event add --event put,delete`.")))
        .flatMap(some -> some)
        .toList();
  }

  private Stream<ClusterProblem> warn(
      Predicate<String> isShown,
      Predicate<BucketSettings> isRisky,
      Function<String, ClusterProblem> warning) {
    return Maps.filterValues(rules.get().buckets(), isRisky::test).keySet().stream()
        .filter(isShown)
        .limit(MAX_PROBLEMS)
        .map(warning);
  }

  @Override
  public void close() {
    queue.close(CLOSE_TIMEOUT);
  }
}
