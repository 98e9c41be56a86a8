package io.kittenfs.master.notify;

import com.google.common.collect.Lists;
import com.google.common.collect.Sets;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.feed.HintPolls;
import io.kittenfs.keys.ClusterKeys;
import io.kittenfs.keys.GroupFeeds;
import io.kittenfs.master.events.EventHistory;
import io.kittenfs.master.legacy.FeedCursors;
import io.kittenfs.master.node.MasterNode;
import io.kittenfs.master.notify.source.EventNotes;
import io.kittenfs.master.notify.source.EventSource;
import io.kittenfs.master.registry.RegistryCommand;
import io.kittenfs.master.registry.RegistrySnapshot;
import io.kittenfs.model.bucket.ClusterSettings;
import io.kittenfs.model.cluster.FoundProblem;
import io.kittenfs.model.event.EventQueue;
import io.kittenfs.model.event.EventRule;
import io.kittenfs.tasks.Mutex;
import io.kittenfs.tasks.Scheduler;
import io.kittenfs.tasks.TaskQueue;
import io.kittenfs.transport.Webhook;
import io.kittenfs.wire.feed.ChangeHints;
import io.kittenfs.wire.feed.DroppedEvents;
import java.io.Closeable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the bucket events that wait in the groups, and passes them to the sender of each webhook.
 * Works only on the acting master, and watches the groups only while there are event rules or
 * undelivered events. Thread-safe.
 */
public final class Notifier implements Closeable, HintPolls.Listener {
  private static final Logger LOGGER = LoggerFactory.getLogger(Notifier.class);
  private static final Duration INTERVAL = Duration.ofSeconds(1);

  /** The longest time that one request spends on dropping events. */
  private static final Duration MAX_DROP_TIME_PER_REQUEST = Duration.ofSeconds(3);

  private final MasterNode node;
  private final GroupFeeds feeds;
  private final Scheduler scheduler;
  private final EventNotes notes;
  private final Backlog backlog;
  private final Map<String, EventSender> senders = new TreeMap<>();
  private final FeedCursors cursors;
  private final HintPolls polls;
  private final TaskQueue queue;
  private final Mutex surveyLock;

  /** For each group, the index of its log when it last reported changed keys. */
  private final Map<Integer, Long> logIndexByGroup = new ConcurrentHashMap<>();

  private final AtomicBoolean isTrimming = new AtomicBoolean();
  private volatile boolean hasLoaded;
  private volatile boolean isSurveyDue = true;
  private volatile Backlog.WaitingEventsSurvey lastSurvey = Backlog.WaitingEventsSurvey.NONE;

  /**
   * @param webhooks for each webhook, by name, a supplier that opens the connection to it
   * @param maxWaiting the most events that may wait
   */
  public Notifier(
      MasterNode node,
      ClusterKeys keys,
      GroupFeeds feeds,
      Map<String, Supplier<Webhook>> webhooks,
      long maxWaiting,
      EventHistory history,
      Scheduler scheduler) {
    this.node = node;
    this.feeds = feeds;
    this.scheduler = scheduler;
    this.notes = new EventNotes(keys, scheduler);
    this.cursors =
        new FeedCursors(
            notes, feeds, pair -> rulesOf(rules(), pair), () -> lastSurvey.isComplete(), scheduler);
    this.backlog = new Backlog(feeds, notes, maxWaiting);
    this.polls = new HintPolls(feeds, scheduler);
    this.surveyLock = new Mutex(scheduler);
    Consumer<String> skipped =
        text -> {
          LOGGER.warn("{}", text);
          history.add(
              "event-skipped",
              EventHistory.Level.WARN,
              "A webhook has refused an event for good; the log names it");
        };
    webhooks.forEach((target, connect) ->
        senders.put(target, new EventSender(target, connect, skipped, scheduler)));
    this.queue = new TaskQueue(scheduler, "events");
    polls.add(this);
    queue.newJob(INTERVAL, this::supervise).start();
  }

  private ClusterSettings rules() {
    return node.view().settings();
  }

  private static SortedSet<EventQueue> queuesOf(ClusterSettings rules) {
    SortedSet<EventQueue> all = new TreeSet<>();
    rules
        .buckets()
        .forEach((bucket, settings) ->
            settings.events().forEach(rule -> all.add(new EventQueue(rule.target(), bucket))));
    return all;
  }

  private Duration supervise() {
    if (!node.isActing()) {
      hasLoaded = false;
      lastSurvey = Backlog.WaitingEventsSurvey.NONE;
      cursors.clear();
      senders.values().forEach(sender -> sender.cancel(any -> true));
    } else if (isWaiting()) {
      try {
        surveyLock.run(this::step);
      } catch (KittenException e) {
        LOGGER.debug("The events that wait could not be surveyed", e);
        isSurveyDue = true;
      }
      if (isWaiting()) {
        polls.start();
      }
    }
    return INTERVAL;
  }

  /**
   * Whether the groups must be watched: this master is the acting one, and there are event rules or
   * there may be undelivered events. A store that has never had rules for writes cannot have
   * events.
   */
  @Override
  public boolean isWaiting() {
    return node.isActing()
        && rules().writeRulesVersionForStores() > 0
        && (rules().haveEvents()
            || !hasLoaded
            || !cursors.isEmpty()
            || isSurveyDue
            || !lastSurvey.isEmpty());
  }

  private void step() {
    if (isSurveyDue || !lastSurvey.isComplete()) {
      isSurveyDue = false;
      cursors.removeEnded();
      survey();
      cursors.forEach((pair, cursor) -> wake(pair, FeedCursors.SOURCE_ID, cursor));
    }
    // Last, because it needs all groups, and those that answer must not wait for the others.
    load();
  }

  private void load() {
    if (!hasLoaded) {
      for (EventQueue pair : notes.load()) {
        cursors.add(pair);
        isSurveyDue = true;
      }
      hasLoaded = true;
    }
  }

  private static List<EventRule> rulesOf(ClusterSettings settings, EventQueue eventQueue) {
    return settings.ofBucket(eventQueue.bucket()).events().stream()
        .filter(rule -> rule.target().equals(eventQueue.target()))
        .toList();
  }

  private void survey() {
    lastSurvey = backlog.surveyWaitingEvents(rules().writeRulesVersionForStores());
    if (lastSurvey.isComplete()) {
      load();
    }
    lastSurvey.heads().forEach(head -> wake(head.queue(), head.group()));
    backlog
        .queueToTrim(lastSurvey)
        .filter(any -> !isTrimming.getAndSet(true))
        .ifPresent(this::dropOldestEvents);
  }

  /**
   * Drops the oldest events of a queue. This runs between the sender's pages, because otherwise an
   * event that the receiver has just accepted could be reported as lost.
   */
  private void dropOldestEvents(EventQueue eventQueue) {
    Runnable task =
        () -> {
          try {
            backlog.trim(eventQueue);
          } catch (KittenException e) {
            LOGGER.debug("The oldest events could not be dropped", e);
          } finally {
            isTrimming.set(false);
            isSurveyDue = true;
          }
        };
    Optional.ofNullable(senders.get(eventQueue.target()))
        .ifPresentOrElse(sender -> sender.runBetweenPages(task), task);
  }

  /**
   * Starts the delivery of a queue's events in one group. While the queue still has a feed cursor,
   * only schedules a survey, so that the older events are delivered first.
   */
  private void wake(EventQueue eventQueue, int group) {
    if (cursors.contains(eventQueue)) {
      isSurveyDue = true;
    } else {
      wake(eventQueue, group, new QueueInGroup(feeds, group, eventQueue));
    }
  }

  private void wake(EventQueue eventQueue, int sourceId, EventSource source) {
    Optional.ofNullable(senders.get(eventQueue.target()))
        .ifPresent(sender -> sender.wake(eventQueue.bucket(), sourceId, source));
  }

  /** Wakes the senders at once for changes of keys. The next survey finds all other events. */
  @Override
  public void changed(int group, ChangeHints hints) {
    if (!Objects.equals(logIndexByGroup.put(group, hints.index()), hints.index()) || hints.gap()) {
      isSurveyDue = true;
    }
    if (node.isActing() && hasLoaded) {
      ClusterSettings now = rules();
      hints.keys().stream()
          .map(key -> key.substring(0, Math.max(0, key.indexOf('/'))))
          .distinct()
          .flatMap(bucket ->
              now.ofBucket(bucket).events().stream()
                  .map(rule -> new EventQueue(rule.target(), bucket)))
          .distinct()
          .forEach(pair -> wake(pair, group));
    }
  }

  /**
   * Does nothing. When the group answers again, its hints report a gap, which triggers a survey.
   */
  @Override
  public void unknown(int group) {}

  /**
   * Changes settings that may include rules for events. Refuses a new rule whose events this master
   * could not send, and the removal of a rule that a feed cursor still needs.
   *
   * @param submitCommand submits {@code command} to the registry, and returns its result
   */
  @CanIgnoreReturnValue
  public <T> T checkAndApplySettingsChange(RegistryCommand<T> command, Supplier<T> submitCommand) {
    RegistrySnapshot now = node.withStore(store -> store.registry().snapshot());
    ClusterSettings before = now.view().settings();
    ClusterSettings after = command.applyTo(now).state().view().settings();
    for (EventQueue pair : queuesOf(before)) {
      if (!Lists.transform(rulesOf(after, pair), EventRule::filter)
          .containsAll(Lists.transform(rulesOf(before, pair), EventRule::filter))) {
        requireNoEventsInFeed(pair);
      }
    }
    for (EventQueue added : Sets.difference(queuesOf(after), queuesOf(before))) {
      if (!senders.containsKey(added.target())) {
        throw KittenException.invalid(
            "There is no webhook %1$s. Start the store with --webhook %1$s=URL. Nothing was changed."
                .formatted(added.target()));
      }
    }
    try {
      return submitCommand.get();
    } finally {
      // A rule may be removed again before the next step sees it.
      surveyLock.run(() -> lastSurvey = lastSurvey.outdated());
    }
  }

  private void requireNoEventsInFeed(EventQueue eventQueue) {
    surveyLock.run(this::load);
    if (cursors.hasEvents(eventQueue)) {
      throw new KittenException(
          ErrorCode.CONFLICT, EventProblems.ruleStillNeededMessage(eventQueue));
    }
  }

  /**
   * Ends the notices of lost events for a bucket, and drops the events that wait.
   *
   * @param webhookName the name of a webhook; empty for all
   * @param keepsEvents whether the events stay
   */
  public DroppedEvents dropEventsAndLossNotices(
      String bucket, Optional<String> webhookName, boolean keepsEvents) {
    if (!node.isActing()) {
      throw new KittenException(
          ErrorCode.UNAVAILABLE, "No server is in charge now. Nothing was changed; try again.");
    }
    Predicate<EventQueue> isMeant =
        pair -> pair.bucket().equals(bucket) && webhookName.map(pair.target()::equals).orElse(true);
    return surveyLock.call(() -> {
      load();
      long end = scheduler.nanoTime() + MAX_DROP_TIME_PER_REQUEST.toNanos();
      BooleanSupplier hasTime = () -> scheduler.nanoTime() - end < 0;
      long events = keepsEvents ? 0 : dropWaitingEvents(isMeant, hasTime);
      List<EventQueue> noticed = notes.losses().keySet().stream().filter(isMeant).toList();
      noticed.forEach(notes::removeLoss);
      if (events == 0 && noticed.isEmpty() && !webhookName.map(senders::containsKey).orElse(true)) {
        throw new KittenException(
            ErrorCode.NOT_FOUND,
            "There is no webhook %s, and no events wait for it."
                .formatted(webhookName.orElseThrow()));
      }
      return new DroppedEvents(events, noticed.size(), !hasTime.getAsBoolean() && events > 0);
    });
  }

  private long dropWaitingEvents(Predicate<EventQueue> queueFilter, BooleanSupplier hasTime) {
    Backlog.WaitingEventsSurvey survey = backlog.surveyWaitingEvents(0);
    if (!survey.isComplete()) {
      throw new KittenException(
          ErrorCode.UNAVAILABLE,
          "Not all events can be reached now; kittenfs status shows why. Nothing was changed; try again.");
    }
    try {
      return cursors.drop(queueFilter)
          + survey.heads().stream()
              .filter(head -> queueFilter.test(head.queue()))
              .mapToLong(head -> backlog.drop(head, hasTime))
              .sum();
    } finally {
      senders.forEach(
          (name, sender) -> sender.cancel(other -> queueFilter.test(new EventQueue(name, other))));
      lastSurvey = lastSurvey.without(queueFilter).outdated();
    }
  }

  /**
   * Returns the problems of event delivery: events that are stuck or lost, webhooks that are not
   * configured, and receivers' certificates that expire soon. Empty unless this is the acting
   * master.
   */
  public List<FoundProblem> problems() {
    if (!node.isActing()) {
      return List.of();
    }
    List<FoundProblem> all = new ArrayList<>();
    notes.losses().forEach((pair, lost) -> all.add(EventProblems.lost(pair, lost)));
    senders.values().forEach(sender -> all.addAll(sender.problems()));
    senders.values().forEach(sender -> all.addAll(sender.endingCertificates(node.now())));
    Set<EventQueue> known = queuesOf(rules());
    lastSurvey.heads().forEach(head -> known.add(head.queue()));
    known.stream()
        .filter(pair -> !senders.containsKey(pair.target()))
        .forEach(pair -> all.add(EventProblems.webhookNotConfigured(pair)));
    return List.copyOf(all);
  }

  @Override
  public void close() {
    polls.stop();
    queue.close();
    senders.values().forEach(EventSender::close);
  }
}
