/**
 * The log of a replicated group: commands in batches on which a majority of its members agrees, and
 * the lease that lets its leader answer reads. {@code RaftLimits} has the times and sizes. Reaches
 * agreement only through the port {@link io.kittenfs.raft.Consensus}.
 */
package io.kittenfs.raft;
