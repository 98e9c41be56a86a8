/**
 * Compares the replicas of a group regularly, to find damaged ones.
 *
 * <h2>Damaged copies</h2>
 *
 * <p>Once an hour the leader puts a checkpoint into the log. On applying it, each member computes
 * digests of its slots, from memory, and the leader compares them. A copy that differs from a
 * majority, or has a damaged record, goes into quarantine: it closes, takes the leader's database
 * and opens again. Its log and vote stay, so it forgets nothing that it acknowledged. Only one copy
 * at a time, and never when two members differ without a third to decide.
 *
 * <p>A damaged log is different: entries that it acknowledged may be gone, so the copy must not
 * vote. It stays closed until it is replaced. Damage to a log that is open is found at the next
 * start.
 */
package io.kittenfs.worker.groups.scrub;
