/**
 * The log of a replicated group: commands in batches on which a majority of its members agrees, and
 * the lease that lets its leader answer reads. {@code RaftLimits} has the times and sizes. Reaches
 * agreement only through the port {@link io.kittenfs.raft.Consensus}.
 *
 * <h2>Writes that share an entry</h2>
 *
 * <p>An entry costs each member a sync and several thread switches, however many commands it has.
 * So after a commit, the leader holds the next entry back until it has as many commands as were
 * waiting or in flight then ({@code BatchDelay}): clients that write again at once share one entry.
 * It waits no longer than that commit took, and 20 ms at most. A single client never waits, nor
 * does a read or a full entry.
 *
 * <p><b>The price:</b> if writes overlap but their clients do not write again, a write can take
 * twice as long.
 */
package io.kittenfs.raft;
