package io.kittenfs.master.routes;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.keys.ClusterKeys;
import io.kittenfs.master.node.MasterNode;
import io.kittenfs.tasks.Scheduler;
import io.kittenfs.wire.UsagePage;
import java.time.Duration;

/**
 * Waits until the owner of each slot has the latest {@link io.kittenfs.model.bucket.WriteRules} in
 * its log. Thread-safe.
 */
public record RuleConfirmation(MasterNode node, ClusterKeys keys, Scheduler scheduler) {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

  /**
   * Waits until the owners of all slots have the current rules, so that every later write obeys
   * them. A slot that moves afterwards takes the rules to its new owner.
   *
   * @param needsBucketUsage whether the rules have a new quota, which needs the usage of its bucket
   * @throws KittenException OUTCOME_UNKNOWN if that takes long; the groups still get the rules
   */
  void await(boolean needsBucketUsage) {
    long version = node.view().settings().writeRulesVersionForStores();
    if (version <= 0) {
      return;
    }
    long end = scheduler.nanoTime() + TIMEOUT.toNanos();
    while (true) {
      UsagePage all = keys.usage("", 1);
      boolean isCounted = all.counted() || !needsBucketUsage;
      if (isCounted && all.missingSlots() == 0 && all.writeVersion() >= version) {
        return;
      }
      if (scheduler.nanoTime() - end >= 0) {
        throw new KittenException(
            ErrorCode.OUTCOME_UNKNOWN,
            "The change is saved, but some writes may not obey it yet: "
                + (isCounted
                    ? "not all disks have confirmed it. It applies when they are back; kittenfs status names them."
                    : "the store is still counting its buckets. It applies when kittenfs bucket ls shows their usage."));
      }
      scheduler.sleepUninterruptibly(POLL_INTERVAL);
    }
  }
}
