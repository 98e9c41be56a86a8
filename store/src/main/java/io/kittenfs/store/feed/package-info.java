/**
 * The feed of changes of one store.
 *
 * <p>The feed misses no change, although a PUT writes no further row and nodes keep nothing about
 * consumers.
 *
 * <p><b>Versions are positions.</b> They rise in a store, are equal on its copies, and rise across
 * moves. Stores follow different clocks, so a cursor has a position for each slot ({@code
 * FeedCursor}). A node passes it from group to group, and each leader advances the slots that it
 * owns.
 *
 * <p><b>Recent changes</b> are the last megabyte of keys, in the memory of every copy ({@code
 * RecentChanges}). They cover a position unless something newer was dropped, or the slot has
 * arrived since. The leader reads the present state of those keys.
 *
 * <p><b>A backlog</b> is what the recent changes do not cover. The slot jumps to the newest
 * version, and a walk over the names finds the records above its old position ({@code PageReader}).
 * Each page has recent changes and a step of the walk, so memory does not overflow again meanwhile.
 * A row for each change would make catching up cheaper, but every PUT more expensive, and would
 * have to move with its slot.
 *
 * <p><b>Marks</b> record what the version of a record cannot show: deletions, expiry, a new time to
 * live, new tags. They are a layer, and cost a deletion four more rows.
 *
 * <p><b>The horizon</b> of a slot is the version above which it has all marks; a position below it
 * is gone. A slot gets one with the first feed, by a command, and only then writes marks. It moves
 * with the slot. It rises when marks are forgotten, and above all versions when changes may be
 * lost: after the recovery of a group, and when a slot comes back from a removed owner. A slot that
 * begins empty has none until the next new consumer. This assumes that the lost worker's clock was
 * not ahead by more than it was down. A single copy syncs before it reports, so a loss of power
 * takes back nothing that a consumer has seen.
 *
 * <p><b>Waiting.</b> A node with waiters holds one long poll for each group ({@code HintPolls}).
 * Its answers are only hints: a waiter reads its key again, a subscription its next page. After any
 * gap in the hints, all of them read again. So a lost hint loses no change, and waiting needs no
 * stored format.
 *
 * <p>Tests: {@code FeedOfAStoreIT}, {@code WaitersIT}, {@code LostChangesIT}, and {@code
 * FeedMirror} in the simulation and in torture.
 */
package io.kittenfs.store.feed;
