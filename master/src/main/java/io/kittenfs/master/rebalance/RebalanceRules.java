package io.kittenfs.master.rebalance;

import io.kittenfs.master.membership.MasterTimes;

/**
 * The settings that decide when groups are created and slots move.
 *
 * @param automatic whether slots move automatically when the workers change
 * @param maxGroups the most replicated groups to create; at least 1
 * @param times how long to wait for workers that may still join
 */
public record RebalanceRules(boolean automatic, int maxGroups, MasterTimes times) {}
