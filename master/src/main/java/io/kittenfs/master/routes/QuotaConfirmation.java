package io.kittenfs.master.routes;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.keys.ClusterKeys;
import io.kittenfs.master.node.MasterNode;
import io.kittenfs.tasks.Scheduler;
import io.kittenfs.wire.UsagePage;
import java.time.Duration;

/** Waits until the owner of each slot has the latest quotas in its log. Thread-safe. */
public record QuotaConfirmation(MasterNode node, ClusterKeys keys, Scheduler scheduler) {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

  /**
   * Returns once every later write obeys them: a slot takes them along when it moves.
   *
   * @throws KittenException OUTCOME_UNKNOWN if that takes long; the groups still get them
   */
  void await() {
    long version = node.view().prefixRules().writeVersion();
    long end = scheduler.nanoTime() + TIMEOUT.toNanos();
    while (version > 0) {
      UsagePage all = keys.usage("", 1);
      if (all.counted() && all.missingSlots() == 0 && all.writeVersion() >= version) {
        return;
      }
      if (scheduler.nanoTime() - end >= 0) {
        throw new KittenException(
            ErrorCode.OUTCOME_UNKNOWN,
            "The change is saved, but some writes may not obey the quota yet: "
                + (all.counted()
                    ? "not all workers have confirmed it. It applies when they are back; kittenfs status names them."
                    : "the store is still counting its buckets. It applies when kittenfs bucket ls shows their usage."));
      }
      scheduler.sleepUninterruptibly(POLL_INTERVAL);
    }
  }
}
