/**
 * The registry of workers, groups and slots: commands, the state machine that applies them, and
 * snapshots. Knows no HTTP and no clock.
 *
 * <h2>What outlives an absence</h2>
 *
 * <p>Every worker stores a view of the registry, and reports it to each new master. {@code
 * ViewAdoption} merges these views, which may be of any age:
 *
 * <ul>
 *   <li>The format of the cluster only rises. It does so when the record of every worker has it.
 *   <li>The side with the higher version says which tokens exist. Each change of tokens or rules
 *       raises that version by more than heartbeats ever do, so an outdated view cannot overtake
 *       it. Tombstones may therefore be forgotten.
 *   <li>The later rules, with their policies and public folders, replace the earlier ones whole.
 * </ul>
 *
 * <p>A change on top of an outdated registry would make its rules the latest. So a master that
 * decides alone first waits for the workers that answer, and after a lost registry for most of them
 * ({@code ViewPropagation}). Gaps remain where an outdated master makes decisions while all nodes
 * with a newer view are off: after a restore, after a takeover that an operator forces, or if most
 * machines are lost or off. Its rules may then win, and it may keep tokens whose tombstones the
 * others have forgotten.
 */
package io.kittenfs.master.registry;
