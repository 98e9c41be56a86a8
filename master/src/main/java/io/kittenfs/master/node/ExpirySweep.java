package io.kittenfs.master.node;

import io.kittenfs.api.ListingEntry;
import io.kittenfs.error.KittenException;
import io.kittenfs.error.PreconditionFailedException;
import io.kittenfs.http.LogText;
import io.kittenfs.keys.ChangeOptions;
import io.kittenfs.keys.ClusterKeys;
import io.kittenfs.keys.KeyListing;
import io.kittenfs.master.events.EventHistory;
import io.kittenfs.model.Key;
import io.kittenfs.model.ListScope;
import io.kittenfs.model.Precondition;
import io.kittenfs.model.PrefixRules;
import io.kittenfs.tasks.Job;
import io.kittenfs.tasks.Scheduler;
import io.kittenfs.tasks.TaskQueue;
import io.kittenfs.wire.ListedKey;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes the keys that rules of expiry cover, while this master acts. They can be brought back
 * like any other.
 */
public final class ExpirySweep implements Closeable {
  private static final Logger LOGGER = LoggerFactory.getLogger(ExpirySweep.class);
  private static final Duration POLL_INTERVAL = Duration.ofMinutes(1);
  private static final Duration SWEEP_INTERVAL = Duration.ofHours(1);
  private static final Duration CLOCK_INTERVAL = Duration.ofSeconds(1);

  /** After a takeover, the workers need a few heartbeats to report their clocks. */
  private static final int WAITS_UNTIL_REPORTED = 10;

  private final MasterNode node;
  private final ClusterKeys keys;
  private final EventHistory history;
  private final Scheduler scheduler;
  private final Job job;

  /** When each rule was last applied to all its keys, in nanoseconds. Only the job uses it. */
  private final Map<PrefixRules.Expiry, Long> sweptAt = new HashMap<>();

  /** How often in a row the clock could not be used. Only the job uses it. */
  private long waits;

  public ExpirySweep(MasterNode node, ClusterKeys keys, EventHistory history, Scheduler scheduler) {
    this.node = node;
    this.keys = keys;
    this.history = history;
    this.scheduler = scheduler;
    this.job = new TaskQueue(scheduler, "expiry-rules").job(POLL_INTERVAL, this::run);
    job.start(POLL_INTERVAL);
  }

  /** Applies new rules now. */
  public void wake() {
    job.wake();
  }

  private List<PrefixRules.Expiry> rules() {
    return node.isActing() && !job.isClosed() ? node.view().prefixRules().expiries() : List.of();
  }

  private Duration run() throws IOException {
    List<PrefixRules.Expiry> rules = rules();
    sweptAt.keySet().retainAll(rules);
    sweptAt.values().removeIf(time -> scheduler.nanoTime() - time >= SWEEP_INTERVAL.toNanos());
    for (PrefixRules.Expiry rule : rules) {
      if (rule.enabled() && !sweptAt.containsKey(rule)) {
        try {
          OptionalLong now = node.use(MasterStore::time).forDeleting();
          if (now.isEmpty()) {
            return awaitClock();
          }
          waits = 0;
          if (sweep(rule, Instant.ofEpochMilli(now.getAsLong()))) {
            sweptAt.put(rule, scheduler.nanoTime());
          }
        } catch (KittenException e) {
          LOGGER.warn(
              "The lifecycle rule for {} is applied later: {}",
              LogText.visible(rule.prefix()),
              e.getMessage());
        }
      }
    }
    return POLL_INTERVAL;
  }

  private Duration awaitClock() {
    if (++waits == WAITS_UNTIL_REPORTED) {
      String text =
          "Lifecycle rules wait until most workers confirm the clock of the acting master. Set the"
              + " clocks, for example with NTP, and start the workers that are down";
      LOGGER.warn("{}", text);
      history.add("lifecycle-waits", EventHistory.Level.WARN, text);
    }
    return CLOCK_INTERVAL;
  }

  /** Returns false if it stopped early, because the rule is gone or this master does not act. */
  private boolean sweep(PrefixRules.Expiry rule, Instant now) throws IOException {
    KeyListing listing =
        keys.list(ListScope.of(rule.prefix()), Optional.empty(), Integer.MAX_VALUE);
    long deleted = 0;
    try {
      for (Optional<ListedKey> key = listing.next(); key.isPresent(); key = listing.next()) {
        if (!rules().contains(rule)) {
          return false;
        }
        ListingEntry value = key.get().entry();
        if (!now.isBefore(rule.dueFor(value.modifiedAt()))
            && delete(key.get().key(), value.etag())) {
          deleted++;
        }
      }
      return true;
    } finally {
      if (deleted > 0) {
        report(rule, deleted);
      }
    }
  }

  private boolean delete(Key key, String etag) {
    try {
      return keys.delete(key, ChangeOptions.NONE.when(Precondition.matching(etag)), false);
    } catch (PreconditionFailedException e) {
      // It was stored again, or deleted.
      return false;
    }
  }

  private void report(PrefixRules.Expiry rule, long deleted) {
    String text =
        "The lifecycle rule for %s deleted %d %s"
            .formatted(LogText.visible(rule.prefix()), deleted, deleted == 1 ? "key" : "keys");
    LOGGER.info("{}", text);
    history.add("lifecycle-deleted", EventHistory.Level.INFO, text);
  }

  @Override
  public void close() {
    job.close();
  }
}
