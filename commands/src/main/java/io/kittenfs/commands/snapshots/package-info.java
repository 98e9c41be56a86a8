/**
 * The snapshots of stores in a repository: which one a restore takes, and which may be removed.
 *
 * <p>All that these decisions need is in the tags of the snapshots, so any machine of a cluster, or
 * a new one, comes to the same result. Snapshots are ordered by their numbers, because a clock can
 * be wrong. Each passes a stop of the removal on to the next.
 */
package io.kittenfs.commands.snapshots;
