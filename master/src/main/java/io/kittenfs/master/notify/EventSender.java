package io.kittenfs.master.notify;

import io.kittenfs.error.KittenException;
import io.kittenfs.http.LogText;
import io.kittenfs.master.notify.source.EventSource;
import io.kittenfs.model.cluster.FoundProblem;
import io.kittenfs.model.event.EventQueue;
import io.kittenfs.s3.events.S3Event;
import io.kittenfs.tasks.Backoff;
import io.kittenfs.tasks.Job;
import io.kittenfs.tasks.Scheduler;
import io.kittenfs.tasks.TaskQueue;
import io.kittenfs.tls.CertificateEnd;
import io.kittenfs.transport.Webhook;
import java.io.Closeable;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the events for one webhook. It takes one page of events from each source in turn, so an
 * event that the receiver rejects does not delay the events of other buckets. Thread-safe.
 */
final class EventSender implements Closeable {
  private static final Logger LOGGER = LoggerFactory.getLogger(EventSender.class);
  private static final Backoff BACKOFF = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(30));

  /**
   * After this many consecutive failures, the delivery is reported as a problem. A single failure
   * is reported too if the request took longer than the longest backoff.
   */
  private static final int FAILURES_UNTIL_STUCK = 3;

  private final String webhookName;
  private final Supplier<Webhook> webhookFactory;
  private final Consumer<String> skipped;
  private final Scheduler scheduler;
  private final TaskQueue queue;
  private final Job job;

  /** Guarded by itself. */
  private final Map<LaneId, Lane> lanes = new LinkedHashMap<>();

  private volatile Optional<Webhook> receiver = Optional.empty();

  private record LaneId(String bucket, int source) {}

  /** A source that may have events. Only the job uses the fields that are not volatile. */
  private static final class Lane {
    final String bucket;
    final EventSource source;
    volatile boolean isWoken;
    volatile boolean isCancelled;
    volatile Optional<FoundProblem> problem = Optional.empty();
    int failures;
    Duration pause = Duration.ZERO;
    long notBefore;

    Lane(String bucket, EventSource source, long now) {
      this.bucket = bucket;
      this.source = source;
      this.notBefore = now;
    }
  }

  /**
   * @param skipped receives a message for each event that is skipped because the receiver has
   *     rejected it permanently
   */
  EventSender(
      String webhookName,
      Supplier<Webhook> webhookFactory,
      Consumer<String> skipped,
      Scheduler scheduler) {
    this.webhookName = webhookName;
    this.webhookFactory = webhookFactory;
    this.skipped = skipped;
    this.scheduler = scheduler;
    this.queue = new TaskQueue(scheduler, "events");
    this.job = queue.newJob(BACKOFF.longest(), this::run);
    job.start(Job.UNTIL_WOKEN);
  }

  /**
   * Schedules the sending of a source's events. If the source is backing off after a failure, they
   * are sent when the pause is over.
   *
   * @param sourceId tells the sources of a bucket apart
   */
  void wake(String bucket, int sourceId, EventSource source) {
    synchronized (lanes) {
      lanes.computeIfAbsent(
                  new LaneId(bucket, sourceId),
                  any -> new Lane(bucket, source, scheduler.nanoTime()))
              .isWoken =
          true;
    }
    job.wake();
  }

  /**
   * Stops sending the events that were already read for the matching buckets, and forgets the
   * failures of those buckets.
   */
  void cancel(Predicate<String> matchesBucket) {
    synchronized (lanes) {
      lanes.values().forEach(lane -> lane.isCancelled = matchesBucket.test(lane.bucket));
      lanes.values().removeIf(lane -> lane.isCancelled);
    }
  }

  /**
   * Queues a task that runs between two pages: no event is being sent then, and the delivered ones
   * have been removed from their queue.
   */
  void runBetweenPages(Runnable task) {
    queue.execute(task);
  }

  /** Returns the current delivery problems, at most one for each bucket. */
  Collection<FoundProblem> problems() {
    Map<String, FoundProblem> all = new TreeMap<>();
    lanes().forEach(lane -> lane.problem.ifPresent(it -> all.putIfAbsent(lane.bucket, it)));
    return all.values();
  }

  /** The receiver's certificates that end soon, as of its last answer. */
  List<FoundProblem> endingCertificates(Instant now) {
    return receiver.stream()
        .flatMap(it -> it.certificates().stream())
        .flatMap(it ->
            CertificateEnd.ifExpiringSoon(CertificateEnd.CertificateLocation.CHAIN, it, now)
                .stream())
        .map(end -> EventProblems.certificateEnds(webhookName, end))
        .toList();
  }

  private List<Lane> lanes() {
    synchronized (lanes) {
      return List.copyOf(lanes.values());
    }
  }

  private Duration run() {
    for (Lane lane : lanes()) {
      if (lane.notBefore - scheduler.nanoTime() <= 0 && isActive(lane)) {
        step(lane);
      }
    }
    return lanes().stream()
        .map(lane -> Duration.ofNanos(Math.max(0, lane.notBefore - scheduler.nanoTime())))
        .min(Comparator.naturalOrder())
        .orElse(Job.UNTIL_WOKEN);
  }

  private boolean isActive(Lane lane) {
    return !lane.isCancelled && !job.isClosed();
  }

  private void step(Lane lane) {
    lane.isWoken = false;
    try {
      List<S3Event> events = lane.source.read();
      int taken = 0;
      while (taken < events.size() && isActive(lane) && send(lane, events.get(taken))) {
        taken++;
      }
      if (taken > 0 && !job.isClosed()) {
        lane.source.markDone(taken);
        events = lane.source.read();
      }
      if (events.isEmpty()) {
        succeeded(lane);
        synchronized (lanes) {
          lanes.values().removeIf(it -> it == lane && !it.isWoken);
        }
      }
    } catch (KittenException e) {
      failed(lane, EventProblems.unreadable(queueOf(lane), e.getMessage()), Duration.ZERO);
    } catch (RuntimeException e) {
      if (lane.failures == 0) {
        LOGGER.error("Sending events to the webhook {} has failed", webhookName, e);
      }
      failed(lane, EventProblems.internalError(queueOf(lane)), Duration.ZERO);
    }
  }

  /**
   * Posts an event to the webhook. Returns true if it was delivered or permanently rejected, and
   * false if it must be sent again.
   */
  private boolean send(Lane lane, S3Event event) {
    receiver = receiver.or(() -> Optional.of(webhookFactory.get()));
    long start = scheduler.nanoTime();
    Optional<Webhook.Rejection> rejection = receiver.orElseThrow().post(event.forWebhook());
    if (rejection.filter(it -> !it.isFinal()).isPresent()) {
      if (scheduler.nanoTime() - start > BACKOFF.longest().toNanos()) {
        lane.failures = FAILURES_UNTIL_STUCK;
      }
      failed(
          lane,
          EventProblems.stuck(queueOf(lane), event.change(), rejection.get().why()),
          rejection.get().retryAfter());
      return false;
    }
    rejection.ifPresent(it ->
        skipped.accept(
            "The webhook %s did not take kv:%s: %s"
                .formatted(webhookName, LogText.onlyVisibleAscii(event.change().key()), it.why())));
    succeeded(lane);
    return true;
  }

  private EventQueue queueOf(Lane lane) {
    return new EventQueue(webhookName, lane.bucket);
  }

  private static void succeeded(Lane lane) {
    lane.failures = 0;
    lane.pause = Duration.ZERO;
    lane.problem = Optional.empty();
  }

  private void failed(Lane lane, FoundProblem problem, Duration retryAfter) {
    long now = scheduler.nanoTime();
    lane.pause = BACKOFF.pauseAfter(lane.pause);
    if (++lane.failures >= FAILURES_UNTIL_STUCK || retryAfter.compareTo(BACKOFF.longest()) > 0) {
      lane.problem = Optional.of(problem);
    }
    lane.notBefore = now + lane.pause.toNanos();
    long asked = now + retryAfter.toNanos();
    lanes().stream()
        .filter(other -> other.bucket.equals(lane.bucket) && other.notBefore - asked < 0)
        .forEach(other -> other.notBefore = asked);
  }

  @Override
  public void close() {
    queue.close(BACKOFF.first());
    receiver.ifPresent(Webhook::close);
  }
}
