/**
 * Commands, the state machine contract and the logs that order and persist commands. Independent of
 * HTTP and of any particular state machine.
 *
 * <h2>Commands on a log</h2>
 *
 * <p>A store changes only by commands, and does not know which kind of log it has. For several
 * copies to stay equal:
 *
 * <ol>
 *   <li><b>A refusal is not a failure.</b> A command that cannot be done throws {@code Refusal} and
 *       changes nothing, on every copy. Everything that concerns one node (an unreadable row, a
 *       failed write) stops its log before anything else is written; with one copy, only the write
 *       that needs the row fails. Otherwise a copy with a bad sector would silently refuse commands
 *       that the others apply. An unexpected exception of {@code apply} is a defect that every copy
 *       has: the command is refused and an error logged.
 *   <li><b>Where a batch ends makes no difference.</b> The command index counts changes.
 *   <li><b>Only the leader starts commands</b> such as expiry and sweeps.
 *   <li><b>Commands first, files after.</b> Each copy removes dropped files once the command is
 *       durable.
 *   <li><b>State that every request needs is in memory</b>: slots, generations, counters, last
 *       version ({@code ResidentRows}).
 *   <li><b>Commands have a stable form in bytes</b> ({@code StoreCodec}), held by a golden file.
 *   <li><b>Repeated entries are skipped.</b> The position of the last applied entry is a row of the
 *       same write.
 *   <li><b>A copy can be replaced whole</b> ({@code SnapshotInstall}): large values first, then all
 *       rows into a new database beside the old one. The new database takes effect once the file
 *       {@code LIVE} names it.
 * </ol>
 *
 * <p>Tests: {@code PowerCutTest}, {@code HoleInTheLogsTest}, {@code CommandLogContract}, {@code
 * ReplicaEqualityTest}, {@code CommandRoundTripTest}, {@code FormatsOfThePastTest}.
 */
package io.kittenfs.log;
