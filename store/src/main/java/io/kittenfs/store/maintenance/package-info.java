/**
 * What a store does by itself: removes expired keys, frees space, and verifies its disk.
 *
 * <h2>Dead rows</h2>
 *
 * <p>LevelDB drops deleted and replaced rows only when later writes make it compact. So each copy
 * of a store asks for compactions itself.
 *
 * <ul>
 *   <li><b>Counting.</b> Writes count the bytes that they make dead, for each family of rows
 *       ({@code DeadBytes}). So the index of names is cleaned, and lists are fast again, even if it
 *       is a small part of the database. A clean stop saves the counts ({@code SavedDeadBytes}).
 *       After a crash, all that the counters of the slots do not explain may be dead.
 *   <li><b>When</b> ({@code Reclaimer}). Keys are hashes, so a pass may rewrite the whole family.
 *       It is due when a sixth is dead, or a quarter of the room that is left, but at least 1 %.
 *       Under load it waits a minute and then works a tenth of the time, unless room is short. A
 *       run of some thousand dead names is compacted by itself ({@code DeadRuns}), because each
 *       list that ends before it has to read it.
 *   <li><b>How</b> ({@code CompactionPass}). In ranges of at most 16 MiB, because the Java engine
 *       needs room for a whole range. A range is read first, and compacted only if its tables are
 *       larger than its live rows need. So a count that is too high costs no write.
 *   <li><b>Room.</b> LevelDB merges four write buffers at once, 128 MiB with the native engine.
 *       While space is short, they are merged from 16 MiB on. Sustained writes pile up as many as
 *       twelve, and the room for those is held back on top of {@code --min-free}. An open cursor
 *       keeps the tables that a step replaced, so the next step waits for it.
 *   <li><b>Replaced tables</b> ({@code ReplacedTables}). A compaction that LevelDB starts itself
 *       leaves the tables that readers were using. They are removed 10 to 20 seconds later, once
 *       their cursors are closed; under load only if space is short, because that merges new rows.
 *   <li><b>Crashes.</b> A compaction changes no row, and LevelDB switches to its result in one
 *       step. {@code Database.compact} has the two precautions that a manual one needs.
 * </ul>
 */
package io.kittenfs.store.maintenance;
