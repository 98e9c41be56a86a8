package io.kittenfs.master.rebalance;

import io.kittenfs.master.membership.MasterTimes;

/**
 * The settings that decide when groups are created and slots move.
 *
 * @param automatic whether slots move automatically when the workers change
 * @param maxGroups the most replicated groups to create; or {@link #DEFAULT_GROUPS}
 * @param times how long to wait for workers that may still join
 */
public record RebalanceRules(boolean automatic, int maxGroups, MasterTimes times) {
  /**
   * The value of {@code maxGroups} that selects the default number of groups. Three workers get one
   * group: each of them stores all data anyway, and more groups would only make the batches of
   * writes smaller. With more workers, there is one group per worker.
   */
  public static final int DEFAULT_GROUPS = 0;

  /** The most replicated groups that unequal disks may need. */
  int maxGroupCountFor(int workerCount) {
    return maxGroups == DEFAULT_GROUPS ? 3 * workerCount : maxGroups;
  }

  /** How many replicated groups this many workers with equal disks should have. */
  int groupCountFor(int workerCount) {
    if (maxGroups == DEFAULT_GROUPS) {
      return workerCount <= 3 ? 1 : workerCount;
    }
    return Math.min(workerCount, maxGroups);
  }
}
