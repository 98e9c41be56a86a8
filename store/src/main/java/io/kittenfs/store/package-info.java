/**
 * The key-value store as others see it: reads, writes and lists. Knows no HTTP, and not which log
 * feeds it.
 *
 * <h2>Terms</h2>
 *
 * <ul>
 *   <li><b>command:</b> a change of a store as a value. Clock, random ids and conditions are part
 *       of it, so every copy does the same.
 *   <li><b>refusal, failure:</b> a refused command changes nothing, on every copy. A failure
 *       concerns one node, and stops its log. With one copy, only the write that needs an
 *       unreadable row fails.
 *   <li><b>command index:</b> how many commands changed something in a store.
 *   <li><b>record:</b> a key with its value or the name of its file, its version and its fields.
 *   <li><b>version:</b> rises with each write of a store and follows the clock.
 *   <li><b>blob, orphan:</b> a value in a separate file; one that no record names, removed after a
 *       day.
 *   <li><b>generation:</b> all records of a slot that belong together. Clearing or importing a slot
 *       begins a new one; the old one is swept in the background.
 *   <li><b>layer:</b> what a generation has beside its visible records: former values, which are
 *       kept for undo, held or versions; and remembered results.
 *   <li><b>history:</b> the present and the former values of a key, across the layers. {@code
 *       History} adds and removes its entries, and {@code LockGuard} checks each change.
 *   <li><b>gap:</b> a prefix and a time for which a missing entry does not prove that a key was
 *       absent.
 *   <li><b>twins:</b> a restored version and the one that it came from, which share their bytes.
 *   <li><b>view:</b> workers, groups and slots, as a node last received them; the higher version is
 *       newer.
 *   <li><b>claim:</b> a leader's statement that its group owns a slot.
 *   <li><b>incarnation:</b> a number that rises with each start of a worker's directory, and once a
 *       minute while its copies change. The master refuses a directory that has not seen the last
 *       one ({@code StartHistory}), and any second process while the first still answers.
 *   <li><b>tombstone:</b> record of a removed worker or deleted token, so that late messages cannot
 *       bring it back.
 *   <li><b>bulkhead:</b> a limit on requests that wait for the same resource.
 *   <li><b>checkpoint:</b> a log entry at which all copies compute digests, to be compared.
 *   <li><b>quarantine:</b> state of a damaged copy until it has the leader's database.
 * </ul>
 */
package io.kittenfs.store;
