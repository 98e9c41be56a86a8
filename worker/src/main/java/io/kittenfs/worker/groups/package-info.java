/**
 * This worker's replicas of groups, solo and replicated: their states, and their reports to the
 * master.
 *
 * <h2>Stale reads</h2>
 *
 * <p>A copy knows its age by asking the leader how many commands there are. Once it has as many, it
 * has everything that was acknowledged before it asked. It asks at most once a second, only while
 * it is read, and no read waits for the answer. The age is a difference of the copy's own steady
 * clock. It does not ask again before it has caught up with the last answer; otherwise a copy that
 * is always slightly behind would never catch up. The leader writes no ticks for this purpose,
 * because they would add the skew of two clocks, and write to three disks.
 *
 * <p>A worker has one {@code Replica} for each of its groups: a store with a log, local for a solo
 * group and Raft for a replicated one. {@code ReplicaState} lists the states of a copy, and {@code
 * ReplicaSupervisor} moves it between them.
 */
package io.kittenfs.worker.groups;
