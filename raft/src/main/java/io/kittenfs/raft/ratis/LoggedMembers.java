package io.kittenfs.raft.ratis;

import io.kittenfs.model.cluster.Configuration;
import io.kittenfs.model.cluster.PeerId;
import java.util.Collection;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;

/**
 * The members that the log of a group names last, with the term of that entry. Ratis reports the
 * term only while the log is open and has the entry, so it is remembered here. Safe for use by many
 * threads.
 */
final class LoggedMembers {
  private final Function<RaftServer.Division, OptionalLong> termIfLeader;
  private volatile Configuration lastConfiguration = new Configuration(0, List.of());

  /**
   * @param termIfLeader the term in which this member leads and has applied all earlier entries
   */
  LoggedMembers(Function<RaftServer.Division, OptionalLong> termIfLeader) {
    this.termIfLeader = termIfLeader;
  }

  /** Converts the members that Ratis reports, and adds the term of their entry. */
  Configuration of(RaftConfiguration members, RaftServer.Division division) {
    long index = Positions.fromRatisIndex(members.getLogEntryIndex());
    long term = term(members, division);
    Configuration before = lastConfiguration;
    Configuration present =
        new Configuration(
            index,
            term == 0 && before.index() == index ? before.term() : term,
            Stream.of(members.getCurrentPeers(), members.getPreviousPeers())
                .flatMap(Collection::stream)
                .map(peer -> PeerId.parse(peer.getId().toString()))
                .distinct()
                .toList());
    lastConfiguration = present;
    return present;
  }

  private long term(RaftConfiguration members, RaftServer.Division division) {
    try {
      TermIndex entry = division.getRaftLog().getTermIndex(members.getLogEntryIndex());
      if (entry != null) {
        return entry.getTerm();
      }
    } catch (IllegalStateException e) {
      return 0;
    }
    // The log was shortened. Every leader begins its term with an entry that names the members.
    long led = termIfLeader.apply(division).orElse(0);
    return members.equals(division.getRaftConf()) ? led : 0;
  }
}
