/**
 * The only package that uses LevelDB: takes plain changes, returns rows and views. A <i>family</i>
 * is the set of rows whose keys have the same first byte. Independent of {@code log}.
 *
 * <h2>LevelDB</h2>
 *
 * <ul>
 *   <li>Engine: {@code native}. Library: {@code leveldbjni-all} 1.8 (C++). Used on: Linux with
 *       glibc.
 *   <li>Engine: {@code java}. Library: {@code io.github.pcmind:leveldb} 1.2. Used on: everywhere
 *       else.
 * </ul>
 *
 * <p>Both read and write the same files as long as these are not compressed, so compression is off
 * and a directory can change machines. Table files end in {@code .sst} or {@code .ldb}; they are
 * renamed when a directory changes engines. The native engine reads two to three times as fast.
 *
 * <ul>
 *   <li><b>{@code org.iq80.leveldb:leveldb} is banned</b> by the build: its files do not
 *       interchange with the native engine's.
 *   <li><b>Not native on macOS and Windows.</b> There {@code leveldbjni-all} does not wait until
 *       the drive has written its cache, so an acknowledged write could be lost. On Windows it also
 *       takes only paths of up to 260 characters in the system's code page, and needs a runtime
 *       library that Windows lacks.
 *   <li><b>Windows:</b> replacing {@code CURRENT} by a rename can be refused, and the file is then
 *       written in place. A crash at that moment leaves it empty; opening the directory completes
 *       the step.
 *   <li><b>Short writes.</b> The Java engine must write through {@code WholeWritesEnv}.
 *   <li><b>Class order.</b> Both jars carry the interfaces in {@code org.iq80.leveldb}. Those of
 *       {@code leveldb-api} serve both engines and come first on the class path; the jars leave the
 *       other copy out.
 *   <li><b>arm64.</b> {@code org.openlabtesting.leveldbjni} 1.8 is the same release with a library
 *       for aarch64. The build takes only that file, and puts it where the loader looks last.
 *   <li><b>{@code paranoid_checks} is on.</b> Without it a compaction writes a damaged block with a
 *       new checksum. With it the native engine refuses a log that ends in half a record, so {@code
 *       LogRecovery} reads the logs before each opening, and cuts what a crash explains.
 *   <li><b>Misuse of the native engine ends the JVM</b>: an iterator closed after its database, a
 *       read while it closes. So {@code io.kittenfs.leveldb} is the only package that touches
 *       LevelDB, counts what is open, and closes in order. LevelDB's snapshots are not used (issue
 *       320 mixes up versions); iterators are consistent as well. A full disk is a SIGBUS, which is
 *       why writes stop at {@code --min-free}. So is a read error; see {@code MappingRisks}.
 * </ul>
 *
 * <h2>Loss of power</h2>
 *
 * <p>A loss of power takes the last writes, never earlier ones, in every mode of {@code --fsync}.
 * LevelDB alone does not promise that: it does not sync a full log before it begins the next (issue
 * 193), and after a damaged block in a log it continues behind it. So:
 *
 * <ol>
 *   <li>A write that began a new log returns only when the older logs are synced, even with {@code
 *       interval} and {@code off}.
 *   <li>A database that was open when the power failed has its logs cut at their first hole before
 *       LevelDB reads them. LevelDB numbers every change; a batch with an unexpected number shows
 *       the hole.
 *   <li>A clean end syncs everything.
 * </ol>
 *
 * <p>The first rule bounds the loss to one write buffer; the second keeps the order. {@code
 * LogFollower} notices a new log by reading seven bytes at the position of the next write, which
 * takes 2 to 5 µs. Listing the directory is slower, and counting bytes is inexact.
 *
 * <p>The file {@code RUNNING} holds the boot id of Linux while a database is open: found under
 * another boot id, it shows a loss of power. Other systems treat every crash as one. Afterwards the
 * store compares its counters with its records in the background and logs the result. A torn page
 * of LevelDB's manifest is not covered: the database then refuses to open.
 *
 * <h2>Damage</h2>
 *
 * <p>LevelDB stops at the compaction of a damaged table, which could otherwise bring an overwritten
 * value back. A backup still works, unless the index of names is damaged. Damage looks like an
 * unfinished write in the last 32 KiB of a log after a crash, and anywhere in it after a loss of
 * power. The native engine does not check the index of a table.
 */
package io.kittenfs.leveldb;
