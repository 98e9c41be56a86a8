package io.kittenfs.master.notify;

import com.google.common.collect.Comparators;
import io.kittenfs.api.ClusterProblem;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.feed.FeedReader;
import io.kittenfs.http.LogText;
import io.kittenfs.model.EventRule;
import io.kittenfs.s3.events.S3Event;
import io.kittenfs.tasks.Job;
import io.kittenfs.tasks.Scheduler;
import io.kittenfs.tasks.TaskQueue;
import io.kittenfs.transport.Webhook;
import io.kittenfs.wire.ObjectChange;
import java.io.Closeable;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the events for one webhook, bucket by bucket and a page at a time. A cursor is saved only
 * after its page was taken. Thread-safe.
 */
final class EventSender implements Closeable {
  private static final Logger LOGGER = LoggerFactory.getLogger(EventSender.class);
  private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);
  private static final Duration MAX_PAUSE = Duration.ofSeconds(30);

  /** How often a cursor is saved that has passed only changes which are no events. */
  private static final Duration IDLE_SAVES = Duration.ofMinutes(1);

  /** So many failures in a row are a problem. */
  private static final int STUCK_AFTER = 3;

  private final EventCursors cursors;
  private final Supplier<Webhook> connect;
  private final Function<String, List<EventRule>> rules;
  private final Consumer<String> skipped;
  private final Scheduler scheduler;
  private final TaskQueue queue;
  private final Job job;
  private final Map<String, OfBucket> buckets = new ConcurrentSkipListMap<>();
  private volatile Optional<Webhook> receiver = Optional.empty();

  /** The progress of one bucket. Only the job uses the fields that are not volatile. */
  private static final class OfBucket {
    volatile boolean isDue = true;
    volatile Optional<ClusterProblem> problem = Optional.empty();
    EventCursors.Place place = new EventCursors.Place("", "");

    /** The sequences of the changes after that place which the receiver has taken, by key. */
    final Map<String, Long> taken = new HashMap<>();

    int failures;
    long notBefore;
    long savedAt;
  }

  /**
   * @param rules those of a bucket for this webhook; none unless this master acts
   * @param skipped learns of each event that the receiver refuses for good
   */
  EventSender(
      EventCursors cursors,
      Supplier<Webhook> connect,
      Function<String, List<EventRule>> rules,
      Consumer<String> skipped,
      Scheduler scheduler) {
    this.cursors = cursors;
    this.connect = connect;
    this.rules = rules;
    this.skipped = skipped;
    this.scheduler = scheduler;
    this.queue = new TaskQueue(scheduler, "events");
    this.job = queue.job(MAX_PAUSE, this::run);
    job.start(Job.UNTIL_WOKEN);
  }

  /** Sets the buckets that have rules for this webhook. */
  void follow(Set<String> names) {
    buckets.keySet().retainAll(names);
    for (String name : names) {
      if (!buckets.containsKey(name)) {
        OfBucket added = new OfBucket();
        added.notBefore = scheduler.nanoTime();
        added.savedAt = added.notBefore - IDLE_SAVES.toNanos();
        buckets.putIfAbsent(name, added);
        job.wake();
      }
    }
  }

  boolean hasBuckets() {
    return !buckets.isEmpty();
  }

  /** Reads the feed of a bucket soon, if it follows that. */
  void changed(String bucket) {
    OfBucket state = buckets.get(bucket);
    if (state != null) {
      state.isDue = true;
      job.wake();
    }
  }

  void changedAll() {
    buckets.keySet().forEach(this::changed);
  }

  Optional<ClusterProblem> problemOf(String bucket) {
    return Optional.ofNullable(buckets.get(bucket)).flatMap(state -> state.problem);
  }

  private Duration run() {
    Duration next = Job.UNTIL_WOKEN;
    for (Map.Entry<String, OfBucket> each : buckets.entrySet()) {
      OfBucket state = each.getValue();
      if (state.isDue && state.notBefore - scheduler.nanoTime() <= 0 && !job.isClosed()) {
        step(each.getKey(), state);
      }
      if (state.isDue) {
        next =
            Comparators.min(
                next, Duration.ofNanos(Math.max(0, state.notBefore - scheduler.nanoTime())));
      }
    }
    return next;
  }

  private void step(String bucket, OfBucket state) {
    state.isDue = false;
    try {
      EventCursors.Place stored = cursors.read(bucket);
      // While the disks are full, it goes on from where it is in memory.
      if (!stored.etag().equals(state.place.etag())) {
        state.place = stored;
        state.taken.clear();
      }
      FeedReader.Page page =
          FeedReader.ofObjects(cursors.feeds(), bucket + "/", state.place.cursor()).next(Set.of());
      if (send(bucket, state, page)) {
        advance(bucket, state, page, stored);
      }
    } catch (RuntimeException e) {
      boolean isLost =
          e instanceof KittenException refusal
              && (refusal.code() == ErrorCode.GONE || refusal.code() == ErrorCode.INVALID_REQUEST);
      failed(
          state,
          isLost
              ? EventProblems.lost(bucket, cursors.target())
              : EventProblems.unread(bucket, cursors.target(), e.getMessage()),
          Duration.ZERO);
    }
  }

  /** Returns whether the receiver has all of the page. */
  private boolean send(String bucket, OfBucket state, FeedReader.Page page) {
    for (S3Event event : S3Event.of(page).toList()) {
      List<EventRule> now = rules.apply(bucket);
      ObjectChange change = event.change();
      if (now.isEmpty() || job.isClosed()) {
        repeatAfter(state, FIRST_PAUSE);
        return false;
      }
      if (now.stream().anyMatch(event::isWantedBy)
          && state.taken.getOrDefault(change.key(), 0L) != change.sequence()) {
        receiver = receiver.or(() -> Optional.of(connect.get()));
        Optional<Webhook.Rejection> rejection = receiver.orElseThrow().post(event.forWebhook());
        if (rejection.filter(it -> !it.isFinal()).isPresent()) {
          failed(
              state,
              EventProblems.stuck(bucket, cursors.target(), change.key(), rejection.get().why()),
              rejection.get().retryAfter());
          return false;
        }
        rejection.ifPresent(
            it ->
                skipped.accept(
                    "The webhook %s did not take kv:%s: %s"
                        .formatted(cursors.target(), LogText.visible(change.key()), it.why())));
        state.taken.put(change.key(), change.sequence());
        state.failures = 0;
        state.problem = Optional.empty();
      }
    }
    return true;
  }

  private void advance(
      String bucket, OfBucket state, FeedReader.Page page, EventCursors.Place stored) {
    boolean mustSave =
        !state.taken.isEmpty() || scheduler.nanoTime() - state.savedAt >= IDLE_SAVES.toNanos();
    state.taken.clear();
    state.place = new EventCursors.Place(page.cursor(), stored.etag());
    if (page.delayed() == null) {
      state.failures = 0;
      state.problem = Optional.empty();
    }
    if (page.more()) {
      state.isDue = true;
    } else if (page.delayed() != null) {
      failed(state, EventProblems.unread(bucket, cursors.target(), page.delayed()), Duration.ZERO);
      repeatAfter(state, FIRST_PAUSE);
    }
    if (mustSave && !state.place.equals(stored)) {
      state.savedAt = scheduler.nanoTime();
      state.place = cursors.save(bucket, state.place);
    }
  }

  private void failed(OfBucket state, ClusterProblem problem, Duration atLeast) {
    Duration pause =
        Comparators.min(MAX_PAUSE, FIRST_PAUSE.multipliedBy(1L << Math.min(state.failures++, 10)));
    if (state.failures >= STUCK_AFTER || atLeast.compareTo(MAX_PAUSE) > 0) {
      if (state.problem.isEmpty()) {
        LOGGER.warn("{}", problem.text());
      }
      state.problem = Optional.of(problem);
    }
    repeatAfter(state, Comparators.max(pause, atLeast));
  }

  private void repeatAfter(OfBucket state, Duration pause) {
    state.notBefore = scheduler.nanoTime() + pause.toNanos();
    state.isDue = true;
  }

  @Override
  public void close() {
    queue.close(FIRST_PAUSE);
    receiver.ifPresent(Webhook::close);
  }
}
