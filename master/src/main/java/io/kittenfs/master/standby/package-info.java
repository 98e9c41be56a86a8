/**
 * Several masters: which one acts, and how the others follow it.
 *
 * <p>Every machine of {@code kittenfs serve} runs a master. One <b>acts</b>; the others are
 * <b>standbys</b>. They have no consensus of their own: the acting master saves its registry in the
 * first replicated group, by a conditional write, and the master that wrote last acts. So a master
 * needs no Raft, no further port, and no quorum that must be repaired separately. The price: while
 * that group has no majority, nothing is decided, and with one copy nobody takes over.
 *
 * <p>The registry is one row of the group's store, in no slot. It never moves, and no list shows
 * it.
 *
 * <h2>Decisions</h2>
 *
 * <p>A <b>decision</b> is a change that workers could not report again: an index, a token, a drain,
 * a new group or member. {@code Decisions} computes its result, saves that if the group still has
 * the previous version, and only then applies it. A refusal, or a request that changes nothing, is
 * checked against the saved version, too. A master whose write fails stops acting. So a deposed
 * master decides nothing; it can only repeat orders, which may be late anyway. It may answer reads
 * from its old registry for five seconds.
 *
 * <p>What heartbeats change is saved within a second. Any master that gets heartbeats raises the
 * version of its view by one for each change, but a decision raises it to the next multiple of 2²⁴.
 * So a view that lacks a decision is never the newer one.
 *
 * <h2>Roles</h2>
 *
 * <p>Masters exchange reports every second ({@code MasterPeers}), and copy the registry of any that
 * has later decisions. All answer {@code /kv} and S3 themselves. For other requests, heartbeats
 * included, {@code Election} finds a role:
 *
 * <ul>
 *   <li>Role: {@code starting}. When: it has no registry, or has not asked the others yet.
 *       Requests: 503.
 *   <li>Role: {@code acting}. When: the registry names it, and it holds the lease. Requests:
 *       answered.
 *   <li>Role: {@code standby}. When: the acting master answers. Requests: forwarded with the
 *       client's credentials.
 *   <li>Role: {@code detached}. When: a master acts, but this one cannot reach it; or its disk
 *       takes no writes; or most other masters cannot call it. Requests: forwarded through a
 *       standby, else 503.
 *   <li>Role: {@code waiting}. When: no master acts. Requests: the one with the lowest URL answers
 *       for all, without orders or decisions.
 * </ul>
 *
 * <p>After three silent seconds a standby asks the group's leader for the <b>lease</b>, reads the
 * registry, and writes it back with its own URL. The lease lasts three seconds, is only in that
 * leader's memory, and only keeps masters from taking turns across a broken link. The acting master
 * goes on until another holder has written the registry. A master that loses the race for the lease
 * goes on waiting, as long as the winner answers. The new master forgets all heartbeats, so no
 * worker seems long silent.
 *
 * <p><b>A cold start</b> is circular: copies open only after a master has accepted the worker's
 * start, and the registry lies in a copy. So a waiting master accepts starts and passes addresses
 * on. It accepts the worker on its own host only after it has heard another master, because both
 * directories may be from the same backup.
 *
 * <h2>Without the group</h2>
 *
 * <p>The group begins to keep the registry once there are two masters and three copies. That ends
 * with {@code PUT /replicas?n=1}, and pauses for {@code DELETE /clear}; the last write says so. The
 * acting master then decides alone, and standbys only follow.
 *
 * <p>Three things make another master act without a conditional write: {@code POST /takeover}, the
 * recovery of the group, and a start without {@code --join} while a master that was never elected
 * is silent. The version then leaps by 2⁴⁰, so that a former master follows when it returns.
 *
 * <h2>Founding</h2>
 *
 * <p>A master with data never founds a cluster. An empty one joins if any address of its {@code
 * --join} knows a cluster. Otherwise the one with the lowest URL founds, once <b>all</b> others
 * have answered that they know none and name it as the founder.
 *
 * <p>An emptied master without {@code --join} waits three seconds before it gives an index or
 * changes a token. The others keep calling its address, so it learns of the cluster, unless it is
 * cut off then.
 *
 * <p>Tests: {@code TakeoverIT}, {@code NoActingMasterIT}, {@code FoundingIT}, {@code
 * tests/machines.sh}.
 */
package io.kittenfs.master.standby;
