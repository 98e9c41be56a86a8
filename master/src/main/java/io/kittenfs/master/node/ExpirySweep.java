package io.kittenfs.master.node;

import io.kittenfs.error.KittenException;
import io.kittenfs.http.LogText;
import io.kittenfs.keys.ClusterKeys;
import io.kittenfs.keys.DueRemovals;
import io.kittenfs.keys.KeyOutcome;
import io.kittenfs.master.events.EventHistory;
import io.kittenfs.model.bucket.LifecycleRule;
import io.kittenfs.model.bucket.Versioning;
import io.kittenfs.model.history.SkippedTime;
import io.kittenfs.tasks.Job;
import io.kittenfs.tasks.Scheduler;
import io.kittenfs.tasks.TaskQueue;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the lifecycle rules of the buckets while this master is the acting master. Keys that it
 * deletes can be restored with undo, like any other deleted key; old versions are removed
 * permanently.
 */
public final class ExpirySweep implements Closeable {
  private static final Logger LOGGER = LoggerFactory.getLogger(ExpirySweep.class);
  private static final Duration POLL_INTERVAL = Duration.ofMinutes(1);
  private static final Duration CLOCK_INTERVAL = Duration.ofSeconds(1);

  /**
   * How many times in a row the sweep waits for the workers to confirm the master's clock before it
   * logs a warning. A short wait is normal: after a takeover, the workers need a few heartbeats to
   * report their clocks.
   */
  private static final int CLOCK_WAITS_BEFORE_WARNING = 10;

  private final MasterNode node;
  private final ClusterKeys keys;
  private final EventHistory history;
  private final Duration keepDeleted;
  private final Job job;

  /**
   * When each rule was last applied to all its keys. Once a day is enough, unless the operator
   * confirms a jump of the clock. Only the job uses it.
   */
  private final Map<LifecycleRule, SweepTime> lastSweeps = new HashMap<>();

  /** A day in UTC, and the skipped time that was known on it. */
  private record SweepTime(LocalDate day, SkippedTime skipped) {}

  /**
   * How many times in a row the sweep was postponed because the workers had not confirmed the
   * master's clock. Only the job uses this field.
   */
  private long consecutiveClockWaits;

  public ExpirySweep(
      MasterNode node,
      ClusterKeys keys,
      EventHistory history,
      Duration keepDeleted,
      Scheduler scheduler) {
    this.keepDeleted = keepDeleted;
    this.node = node;
    this.keys = keys;
    this.history = history;
    this.job = new TaskQueue(scheduler, "expiry-rules").newJob(POLL_INTERVAL, this::run);
    job.start(POLL_INTERVAL);
  }

  /** Applies new rules now. */
  public void wake() {
    job.wake();
  }

  /**
   * Returns no rule during an upgrade, until every worker can check a rule's conditions. Rules for
   * all versions come first, because they leave a key alone that another rule has deleted.
   */
  private List<LifecycleRule> rules() {
    return node.isActing() && !job.isClosed() && node.upgrade().isOpen()
        ? node.view().settings().allLifecycleRules().stream()
            .sorted(Comparator.comparing(rule -> !rule.allVersions()))
            .toList()
        : List.of();
  }

  private boolean isInForce(LifecycleRule rule) {
    return node.isActing()
        && !job.isClosed()
        && node.view().settings().of(rule.prefix()).lifecycleRules().contains(rule);
  }

  private Duration run() throws IOException {
    List<LifecycleRule> rules = rules();
    lastSweeps.keySet().retainAll(rules);
    for (LifecycleRule rule : rules) {
      if (rule.isActive() && rule.removesAnything()) {
        try {
          OptionalLong now = node.withStore(MasterStore::time).forDeleting();
          if (now.isEmpty()) {
            return awaitClock();
          }
          consecutiveClockWaits = 0;
          Instant time = Instant.ofEpochMilli(now.getAsLong());
          // The heartbeats that have confirmed this time have also reported any jump to it.
          SkippedTime skipped = node.withStore(MasterStore::facts).skippedTime();
          SweepTime today = new SweepTime(LocalDate.ofInstant(time, ZoneOffset.UTC), skipped);
          if (!today.equals(lastSweeps.get(rule)) && sweep(rule, time, skipped)) {
            lastSweeps.put(rule, today);
          }
        } catch (KittenException e) {
          LOGGER.warn(
              "The lifecycle rule for {} is applied later: {}",
              LogText.onlyVisibleAscii(rule.prefix()),
              e.getMessage());
        }
      }
    }
    return POLL_INTERVAL;
  }

  private Duration awaitClock() {
    if (++consecutiveClockWaits == CLOCK_WAITS_BEFORE_WARNING) {
      String text =
          "Lifecycle rules wait until most disks confirm the clock of the server in"
              + " charge. Set the clocks, for example with NTP, and start the disks that are down";
      LOGGER.warn("{}", text);
      history.add("lifecycle-waits", EventHistory.Level.WARN, text);
    }
    return CLOCK_INTERVAL;
  }

  /** Returns false if it stopped early, because the rule is gone or this master does not act. */
  private boolean sweep(LifecycleRule rule, Instant now, SkippedTime skipped) throws IOException {
    DueRemovals due = new DueRemovals(keys, rule, now, skipped, keepDeleted);
    boolean hasVersions = node.view().settings().of(rule.prefix()).versioning() != Versioning.OFF;
    return (!rule.deletesKeys() || apply(rule, due.scanCurrentValues(), "key"))
        && (!hasVersions || apply(rule, due.scanOldVersions(), "old version"));
  }

  private boolean apply(LifecycleRule rule, DueRemovals.RemovalScan steps, String itemNoun)
      throws IOException {
    List<DueRemovals.DueRemoval> due = new ArrayList<>();
    LongAdder deleted = new LongAdder();
    try {
      while (steps.addNext(due) && isInForce(rule)) {
        if (due.size() >= ClusterKeys.KEYS_PER_BATCH) {
          delete(due, deleted);
        }
      }
      if (!isInForce(rule)) {
        return false;
      }
      delete(due, deleted);
      return true;
    } finally {
      if (deleted.sum() > 0) {
        report(rule, deleted.sum(), itemNoun);
      }
    }
  }

  /**
   * Deletes the due keys or versions. All successful deletions are counted before the first failure
   * is thrown.
   */
  private void delete(List<DueRemovals.DueRemoval> due, LongAdder deletedCount) {
    List<KeyOutcome> outcomes =
        keys.runAll(due.stream().map(DueRemovals.DueRemoval::call).toList());
    due.clear();
    deletedCount.add(outcomes.stream().filter(KeyOutcome.Removed.class::isInstance).count());
    outcomes.forEach(outcome -> outcome.ignoringFailedPrecondition().orThrow());
  }

  private void report(LifecycleRule rule, long deletedCount, String itemNoun) {
    String text =
        "The lifecycle rule for %s deleted %d %s"
            .formatted(
                LogText.onlyVisibleAscii(rule.prefix()),
                deletedCount,
                deletedCount == 1 ? itemNoun : itemNoun + "s");
    LOGGER.info("{}", text);
    history.add("lifecycle-deleted", EventHistory.Level.INFO, text, Optional.of(rule.prefix()));
  }

  @Override
  public void close() {
    job.close();
  }
}
