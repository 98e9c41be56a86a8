/**
 * Which members of a group can call each other, and to whom a leader hands over. One rule chooses
 * ({@code LeaderChoice}), whether the leader stops, is damaged or cut off, or the master prefers
 * another: a member that it reaches, that is fit, not behind, has no slow disk, and the most links.
 *
 * <h2>When a leader is half cut off</h2>
 *
 * <p>Raft needs only the leader's own calls, on its own port. So it keeps a leader whose worker
 * port is closed, or that one machine cannot reach. Therefore the members of a group call each
 * other every second, and exchange who has not answered for two seconds ({@code PeerWatch}). A link
 * is broken if either end cannot call the other.
 *
 * <ul>
 *   <li><b>A leader hands over</b> if, for three rounds, a fit member has more working links than
 *       it can have ({@code LeaderChoice}). If one link of three is cut, the third member leads,
 *       and all machines serve. If only Raft connects the leader to the others, any of them leads.
 *   <li><b>A leader with a slow disk hands over</b>, too, because it answers no write before its
 *       own log has it. A disk is slow while it is frozen, and for 30 seconds after a write has
 *       waited two seconds ({@code DiskLatency}). The successor must have as many working links. It
 *       may have a slow disk, too, only while the leader's disk is frozen or its write still waits.
 *       A frozen disk needs no three rounds, because it took several seconds to find it frozen.
 *   <li><b>It refuses the master's order</b> to hand over across a broken link, or to a member with
 *       more broken links or a slow disk, unless it is unfit itself. So leadership does not
 *       alternate.
 *   <li>The worker decides this, because the same fault may keep the master from giving orders. It
 *       uses the usual transfer, so a wrong decision costs only a pause.
 *   <li>Heartbeats carry the same lists, for {@code link-down} and {@code not-ready}. With one
 *       copy, workers call each other only for these reports.
 *   <li>Each round also tries the Raft ports. A closed one is reported as {@code link-down}, but
 *       moves no leader: Raft's elections do that.
 * </ul>
 *
 * <p><b>The price:</b> with three workers, two small requests and two empty connections a second
 * from each.
 *
 * <p><b>Known gaps.</b> A worker calls the leaders of only ten groups besides its own. With more
 * than three machines, a cut link may keep one end from a group that the other end leads; {@code
 * /ready/here} fails there. A slow disk shows only while a log writes to it.
 */
package io.kittenfs.worker.links;
