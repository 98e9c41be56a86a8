/**
 * Which slot should be where: pure functions from one distribution of slots to the next. Knows no
 * disk, no clock and no HTTP.
 *
 * <h2>Shares</h2>
 *
 * <p>{@code Planner} moves slots from the fullest disks to the emptiest, in a {@code Layout} that
 * the master chooses ({@code SlotPlan}):
 *
 * <ul>
 *   <li>With equal disks, all groups get equal shares, and changes of members even out the copies.
 *   <li>With unequal ones, shares follow the sizes. Members change only when they must. The planner
 *       asks for further groups where the present ones cannot fill the disks.
 *   <li>If a disk is tight, or would be, shares follow what the disks can hold now, and slots count
 *       with their bytes.
 * </ul>
 *
 * <p><b>Known gaps.</b> A slot that moves is written to all members of its new group, also to one
 * that has it. So it cannot move to a group of which two members are full; a worker with room for a
 * whole group then replaces a member. With unequal disks no slot moves while members change. Groups
 * without slots are kept.
 *
 * <h2>Change of members</h2>
 *
 * <p>The master decides which workers join or leave a group and keeps that in its registry; the
 * leader proposes the change to the group. The members in the group's log are authoritative, and
 * the master adopts them.
 *
 * <p><b>One vote more or less at a time</b>, so that any majority before and any after share a
 * member. Ratis can replace a member in one step, but leaves the old members out when a leader is
 * elected in the middle of it; two sets without a common member could then both commit. The fault
 * is in {@code LeaderStateImpl.StartupLogEntry} of Ratis 3.3.0; {@code PlantedFaultsIT} simulates
 * it, so it cannot show whether a newer Ratis is correct.
 *
 * <ul>
 *   <li>The group has: too few members. Next: one of the workers with the fewest copies joins.
 *   <li>The group has: too many. Next: the most urgent one leaves.
 *   <li>The group has: the right number, one of them can never vote again. Next: it leaves, once
 *       its successor has begun a copy.
 *   <li>The group has: the right number, one cannot take part, and no other worker can join. Next:
 *       it leaves, gives up its data, and joins again.
 *   <li>The group has: the right number, one is drained, silent or away. Next: another worker
 *       joins. Until then the old member votes, if it returns.
 * </ul>
 *
 * <ol>
 *   <li>The master records the worker that joins or leaves.
 *   <li>The new member begins an empty copy. It does not stand for election, and large values are
 *       already sent to it.
 *   <li>The leader adds it when its copy is open, or removes one when all others have everything.
 *       The order names the members it expects. If the group has others by now, nothing happens. A
 *       leader that must leave hands over first, and its successor removes it: Ratis would close
 *       the leader while holding a lock that the leader's requests need.
 *   <li>Each member reports the last entry about members, with its index. The master takes the
 *       highest.
 *   <li>A former member gives its copy up when all others have everything, unless its own log shows
 *       that it was added again. It keeps how it voted.
 * </ol>
 *
 * <p><b>A stalled change causes an election</b> ({@code StalledGroups}). If all future members are
 * up to date and the change has still not happened after 20 seconds, or a member does not report
 * the last one, the master orders the leader to step down. The next leader begins with an entry
 * that names the members, and has none of the state in which its predecessor was stuck. The master
 * logs a warning with the reports of all members.
 *
 * <p><b>A member without progress counts as failed</b> ({@code StalledReplicas}). The master
 * compares each member's position with its leader's. One that stays behind at the same position for
 * 30 seconds is replaced like a copy that cannot be opened, unless its worker is receiving a whole
 * copy.
 *
 * <p>A worker that has started to join finishes joining, even if it is no longer needed. One that
 * does not begin for {@code --replace-after} is replaced by another.
 *
 * <p><b>A vote is never cast twice.</b> A worker whose directory was emptied or set back gets a new
 * Raft peer ID, and votes only after its groups have added that ID as a new member.
 *
 * <p><b>Known gaps.</b>
 *
 * <ul>
 *   <li>A damaged file about votes keeps a copy away until its worker restarts. The worker then has
 *       a new peer ID, and all its copies begin anew.
 *   <li>A former leader whose log ends with an entry that no other member has keeps its copy until
 *       the next election.
 *   <li>A leader that was elected during a removal cannot add the same name again while it leads.
 *   <li>A new member whose port cannot be reached blocks other changes of its group until it is
 *       stopped for {@code --replace-after}; {@code GET /rebalance} shows the reason.
 *   <li>If a member that is being removed as lost comes back at that very moment, a large value may
 *       for a while be on one of the remaining members only.
 * </ul>
 *
 * <h2>Number of copies</h2>
 *
 * <p>{@code PUT /replicas} never converts a group. New groups begin empty, with as many members as
 * they should have; slots move there as in any rebalance, and groups without slots are dissolved.
 * In-place conversion would need additional states, each of which must survive crashes. The price
 * is that every byte is written once more. Three workers get one group: each has all data anyway,
 * and three groups would write three times as many entries. The price is that one worker serves all
 * linearizable reads, and its failure delays all keys. From the fourth worker on there is a group
 * for each, so that all have work; three quarters of the slots move then. {@code --max-groups} sets
 * another number. When workers leave, their groups stay, with smaller batches, until new workers
 * come.
 *
 * <p>The end of a group is a command in its own log, refused while it has a slot. From then on it
 * takes none, so a slow source cannot hand a slot to copies that are being deleted.
 *
 * <h2>Recovered groups</h2>
 *
 * <p>After the loss of a majority an operator can continue with one copy ({@code POST
 * /groups/{id}/recover}). The master gives the group a new uuid with this one member; reports under
 * the old uuid are ignored, so lost members that come back cannot elect a leader. Each recovery
 * begins a billion terms later. Only an operator can decide this: ten seconds of silence and the
 * confirmation are enough.
 *
 * <ul>
 *   <li>The copy's old log is kept for a day. Only it has the entries that were not known to be
 *       committed.
 *   <li>Slots that the copy does not claim have no owner until the loss is accepted.
 *   <li>While it is the only copy, it answers after each start only when the master has confirmed
 *       its slots.
 *   <li>Large values that only the lost members had stay missing, and no new member can join while
 *       records name them. Delete or store those keys again.
 *   <li>A slot that was moving between two groups may be in neither if both are recovered.
 *   <li>If a slot left the group, changed and came back, and the remaining copy does not know that,
 *       the changes are lost. A master that was cleared just before may not know yet that another
 *       group owns a slot.
 *   <li>Members that are only cut off from the master may answer clients until they reach it again;
 *       writes that they acknowledge are lost.
 *   <li>A worker that got a new peer ID since then cannot be named, and former copies do not pass
 *       on their large values.
 * </ul>
 */
package io.kittenfs.master.plan;
