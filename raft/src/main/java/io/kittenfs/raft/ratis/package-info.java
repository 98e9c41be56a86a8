/**
 * Implements {@link io.kittenfs.raft.Consensus} with Apache Ratis. The only package that uses
 * {@code org.apache.ratis}, which it hides from all others.
 *
 * <h2>Apache Ratis</h2>
 *
 * <p>The members agree on one log with Apache Ratis 3.3.0 over gRPC. Only {@code
 * io.kittenfs.raft.ratis} uses it, behind the interface {@code Consensus}; so the log of commands
 * and its lease are tested against a deterministic fake. Other libraries fit less well: SOFAJRaft
 * needs RocksDB for its log, and its lease allows the same stale reads as that of Ratis. MicroRaft
 * has neither a log on disk nor a network.
 *
 * <p>Before you upgrade Ratis, run {@code .ci/run raft}, for {@code ChangeOfMembersIT}: a joining
 * member must neither vote nor stand for election until the leader has caught it up. Check also
 * that {@code SegmentScan} and {@code VoteFile} can still read its files.
 *
 * <p>Deviations from the defaults of Ratis:
 *
 * <ul>
 *   <li><b>The database is the snapshot.</b> It knows up to which entry it is complete, so applying
 *       an entry needs no sync. {@code LogCompaction} looks for old log files every second, and
 *       syncs the database before they are removed. It keeps old entries only for members that lack
 *       them: at most {@code --log-kept} bytes, and two files on a full disk.
 *   <li><b>Addresses are names</b> ({@code kitten:///w3-1f2e3d4c}), resolved when needed. So a
 *       worker can move without a change of members. If all three addresses changed at once, the
 *       members could not reach each other to agree on new ones.
 *   <li><b>A silent member is tried every 250 ms</b>, not after growing pauses of up to five
 *       seconds.
 *   <li><b>Logs are opened one by one</b>, and their ends examined first ({@code TornTail}): space
 *       is allocated ahead, so a half-written end is a wrong checksum to Ratis, not an end.
 *   <li><b>Lost renames and deletions of log files are repeated</b> ({@code LostDirectoryChanges}).
 *   <li><b>A truncation is atomic, and is synced</b> ({@code DurableTruncations}).
 *   <li><b>Exceptions of the state machine do not reach Ratis</b>, whose thread would spin while a
 *       group closes. The copy stops and is closed; the group goes on.
 *   <li><b>No priorities.</b> Ratis elects nobody while a member of higher priority votes against,
 *       even if that member cannot reach any other. The master asks a leader to hand over instead.
 *   <li><b>A member that cannot call the others declines a hand-over</b> ({@code
 *       GuardedTransfers}).
 *   <li><b>An election ends a hand-over that does not time out</b> ({@code GroupServer}). The
 *       leader would otherwise refuse all entries.
 *   <li><b>Repeated entries are taken once</b> ({@code GuardedAppends}). Ratis would otherwise
 *       forget later changes of members, and could answer before an entry is on disk.
 *   <li><b>A request without a previous entry commits only its own entries</b> ({@code
 *       GuardedAppends}). Ratis would commit one more, which may be from a former leader and could
 *       then never be replaced.
 *   <li><b>A replaced leader's list of members is ignored</b> ({@code LateConfigurations}).
 *   <li><b>Timeouts follow the monotonic clock</b> ({@code MonotonicTimers}).
 *   <li><b>Clients of Ratis are refused</b>: otherwise any client could append entries.
 *   <li><b>Reads do not go through Ratis</b>, neither its linearizable reads nor its lease.
 * </ul>
 *
 * <h2>What to check at an upgrade</h2>
 *
 * <p>These classes rely on more than a library promises:
 *
 * <ul>
 *   <li>Ratis, in {@code GuardedAppends}, {@code LateConfigurations}, {@code StartingGroups}: its
 *       gRPC messages, which they change or delay to correct faults of 3.3.0. Check {@code
 *       LateEntriesIT}, {@code LateConfigurationsIT}, {@code CallsWhileStartingIT}; delete a class
 *       once its test passes without it.
 *   <li>Ratis, in {@code DurableTruncations}: when it awaits the future of a truncation. Check
 *       {@code TruncatedLogIT}.
 *   <li>Ratis, in {@code LogCache}: a private field of {@code SegmentedRaftLog}. Check {@code
 *       CloseWithAFullCacheIT}.
 *   <li>Ratis, in {@code MonotonicTimers}: a private field of {@code TimeoutTimer}. Check {@code
 *       TimersAfterClockJumpIT}.
 *   <li>Ratis, in {@code SegmentFiles}, {@code SegmentScan}, {@code TornTail}, {@code VoteFile}:
 *       names and formats of its files. Check {@code TornTailIT}, {@code LogCompactionTest}, {@code
 *       VoteAfterPowerLossIT}, {@code LostDirectoryChangesIT}.
 *   <li>Ratis, in {@code RatisGroup}: that a log without a list of members takes the one that it is
 *       opened with. From 3.3.1 on, Ratis insists on the first, unless {@code raft-meta.bootstrap}
 *       is deleted. Check {@code OpenAndCloseIT}.
 *   <li>Ratis, in {@code MembersOnly}, {@code PeerNames}, {@code SilentPeers}, {@code
 *       EndedLeaders}: its shaded gRPC: interceptors, resolvers of names, reconnects. Check {@code
 *       MembersOnlyIT}, {@code MemberThatWasAwayIT}, {@code EndedLeadersIT}.
 * </ul>
 *
 * <p>Ratis bundles Netty 4.1.136, which serves only the Raft port. CVE-2026-62243 (OpenSSL
 * clients), CVE-2026-62380 (SOCKS) and CVE-2026-59903 (CORS) concern parts of it that KittenFS does
 * not use. Netty has later advisories, too, so open that port only to the cluster's machines.
 */
package io.kittenfs.raft.ratis;
