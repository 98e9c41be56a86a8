/**
 * The log of a replicated group: commands in batches on which a majority of the members agrees, and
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
 *
 * <h2>When a leader fails</h2>
 *
 * <p>If its process ends, its connections close and its port refuses new ones. The member with the
 * longest log then stands for election at once; a pre-vote, which changes nothing, shows which one
 * that is. If a leader is merely silent, members wait 1.5 to 2 s. Shorter times would need more
 * messages at rest: with 200 to 400 ms, a worker in three groups uses 3 to 5 % of a core. Safety
 * does not depend on when an election is held.
 *
 * <p>The log decides the fate of a write whose leader failed. If it was not appended, another
 * leader gets it. If it was committed, it is acknowledged. If a later leader has overwritten it,
 * the answer is a 503, and if its fate is unknown after five seconds, a 504. An entry names the
 * term for which it was made, and is ignored in any other.
 *
 * <h2>Reads by a lease</h2>
 *
 * <p>A leader answers reads from its own store while it holds a lease. Ratis' own reads can return
 * overwritten values for some milliseconds after a frozen leader wakes up.
 *
 * <ul>
 *   <li>The lease lasts 100 ms from before a batch was proposed, once that batch is committed in
 *       the leader's own term.
 *   <li>A new leader answers nothing for 133 ms after its election.
 *   <li>Without a lease, a read waits for an entry proposed after it arrived.
 *   <li>After reading, the leader checks that nothing of a later term was applied meanwhile, and
 *       otherwise reads again.
 * </ul>
 *
 * <p>Why it holds. A majority accepted the batch after the time t before it was proposed. A later
 * leader was elected by a majority, too, so one member did both, and accepted before it voted. So
 * the election was after t: the new leader answers from t + 133 ms, the old one until t + 100 ms.
 * This needs steady clocks that never stop and whose speeds differ by less than a third.
 *
 * <p>The price: an eighth of a second at each change of leaders, and up to twenty entries a second
 * in a group that is only read.
 */
package io.kittenfs.raft;
