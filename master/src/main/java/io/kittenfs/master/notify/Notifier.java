package io.kittenfs.master.notify;

import com.google.common.collect.SetMultimap;
import com.google.common.collect.Sets;
import com.google.common.collect.TreeMultimap;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.kittenfs.api.ClusterProblem;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.feed.FeedReader;
import io.kittenfs.feed.HintPolls;
import io.kittenfs.keys.ClusterKeys;
import io.kittenfs.keys.GroupFeeds;
import io.kittenfs.master.events.EventHistory;
import io.kittenfs.master.node.MasterNode;
import io.kittenfs.master.registry.RegistryCommand;
import io.kittenfs.master.registry.RegistrySnapshot;
import io.kittenfs.model.PrefixRules;
import io.kittenfs.tasks.Mutex;
import io.kittenfs.tasks.Scheduler;
import io.kittenfs.tasks.TaskQueue;
import io.kittenfs.transport.Webhook;
import io.kittenfs.wire.ChangeHints;
import java.io.Closeable;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/**
 * Lets each webhook follow the buckets whose rules name it, while this master acts. Without
 * webhooks it does nothing. Thread-safe.
 */
public final class Notifier implements Closeable, HintPolls.Listener {
  private static final Duration ROLE_CHECKS = Duration.ofSeconds(1);

  /** A cursor must not grow old while only other buckets change. */
  private static final Duration REFRESH = Duration.ofHours(1);

  private static final int MAX_PROBLEMS = 20;

  private final MasterNode node;
  private final Function<String, EventCursors> cursors;
  private final Map<String, EventSender> senders = new TreeMap<>();
  private final HintPolls polls;
  private final Mutex changing;
  private final TaskQueue queue;
  private final AtomicInteger unread = new AtomicInteger();

  /**
   * @param webhooks connects to each, by its name
   */
  public Notifier(
      MasterNode node,
      ClusterKeys keys,
      GroupFeeds feeds,
      Map<String, Supplier<Webhook>> webhooks,
      EventHistory history,
      Scheduler scheduler) {
    this.node = node;
    this.cursors = target -> new EventCursors(keys, feeds, target);
    this.polls = new HintPolls(feeds, scheduler);
    this.changing = new Mutex(scheduler);
    Consumer<String> skipped =
        text -> {
          LoggerFactory.getLogger(Notifier.class).warn("{}", text);
          history.add(
              "event-skipped",
              EventHistory.Level.WARN,
              "A webhook has refused an event for good; the log names it");
        };
    webhooks.forEach(
        (target, connect) ->
            senders.put(
                target,
                new EventSender(
                    cursors.apply(target),
                    connect,
                    bucket ->
                        inForce().ofBucket(bucket).events().stream()
                            .filter(rule -> rule.target().equals(target))
                            .toList(),
                    skipped,
                    scheduler)));
    this.queue = new TaskQueue(scheduler, "events");
    if (!senders.isEmpty()) {
      polls.add(this);
      queue.job(ROLE_CHECKS, this::supervise).start();
      queue
          .job(
              REFRESH,
              () -> {
                changedAll();
                return REFRESH;
              })
          .start(REFRESH);
    }
  }

  private PrefixRules inForce() {
    return node.isActing() ? node.view().prefixRules() : PrefixRules.NONE;
  }

  private Duration supervise() {
    SetMultimap<String, String> followed = bucketsByTarget(inForce());
    senders.forEach((target, sender) -> sender.follow(followed.get(target)));
    if (isWaiting()) {
      polls.start();
    }
    return ROLE_CHECKS;
  }

  private static SetMultimap<String, String> bucketsByTarget(PrefixRules rules) {
    SetMultimap<String, String> all = TreeMultimap.create();
    rules
        .buckets()
        .forEach(
            (bucket, settings) ->
                settings.events().forEach(rule -> all.put(rule.target(), bucket)));
    return all;
  }

  /**
   * Changes settings that may include rules for events. A new pair of a bucket and a webhook gets
   * its cursor first, so that no later write is missed.
   *
   * @param change submits that command
   */
  @CanIgnoreReturnValue
  public <T> T change(RegistryCommand<T> command, Supplier<T> change) {
    return changing.call(
        () -> {
          RegistrySnapshot now = node.use(store -> store.registry().snapshot());
          Set<Map.Entry<String, String>> before =
              bucketsByTarget(now.view().prefixRules()).entries();
          Set<Map.Entry<String, String>> after =
              bucketsByTarget(command.applyTo(now).state().view().prefixRules()).entries();
          for (Map.Entry<String, String> added : Sets.difference(after, before)) {
            if (!senders.containsKey(added.getKey())) {
              throw KittenException.invalid(
                  "There is no webhook %1$s. Start the store with --webhook %1$s=URL. Nothing was changed."
                      .formatted(added.getKey()));
            }
            if (!node.isActing()) {
              throw new KittenException(
                  ErrorCode.UNAVAILABLE,
                  "This master does not act now. Nothing was changed; try again.");
            }
            cursors.apply(added.getKey()).begin(added.getValue());
          }
          T result = change.get();
          Duration unused = supervise();
          Sets.difference(before, after)
              .forEach(removed -> cursors.apply(removed.getKey()).remove(removed.getValue()));
          return result;
        });
  }

  /** One for each bucket and webhook whose events do not arrive. */
  public List<ClusterProblem> problems(Predicate<String> isShown) {
    return bucketsByTarget(inForce()).entries().stream()
        .filter(pair -> isShown.test(pair.getValue()))
        .flatMap(
            pair ->
                senders.containsKey(pair.getKey())
                    ? senders.get(pair.getKey()).problemOf(pair.getValue()).stream()
                    : Stream.of(EventProblems.unset(pair.getValue(), pair.getKey())))
        .limit(MAX_PROBLEMS)
        .toList();
  }

  @Override
  public boolean isWaiting() {
    return senders.values().stream().anyMatch(EventSender::hasBuckets);
  }

  @Override
  public void changed(int group, ChangeHints hints) {
    if (hints.gap()
        || !hints.slots().isEmpty()
        || unread.addAndGet(hints.keys().size()) > FeedReader.MAX_UNREAD) {
      changedAll();
    } else {
      hints.keys().stream()
          .map(key -> key.substring(0, Math.max(0, key.indexOf('/'))))
          .distinct()
          .forEach(bucket -> senders.values().forEach(sender -> sender.changed(bucket)));
    }
  }

  private void changedAll() {
    unread.set(0);
    senders.values().forEach(EventSender::changedAll);
  }

  /** A gap follows when the group is back. */
  @Override
  public void unknown(int group) {}

  @Override
  public void close() {
    polls.stop();
    queue.close();
    senders.values().forEach(EventSender::close);
  }
}
