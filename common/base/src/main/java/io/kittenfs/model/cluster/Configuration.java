package io.kittenfs.model.cluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.util.List;
import java.util.Set;

/**
 * The voters of a replicated group, as defined by an entry of its log. Of two configurations that
 * the group agreed on, the one with the higher index is right. Immutable.
 *
 * @param index of the entry, from 1 on; 0 before the log has one
 * @param term of the entry; 0, and not written, when unknown
 * @param peers the voters, in any order
 */
public record Configuration(
    long index,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY) long term,
    List<PeerId> peers) {
  /** Checks what arrives from other nodes, and copies the list. */
  public Configuration {
    peers = List.copyOf(peers);
    if (index < 0) {
      throw new IllegalArgumentException("an index is never negative");
    }
  }

  /** A configuration whose term is unknown. */
  public Configuration(long index, List<PeerId> peers) {
    this(index, 0, peers);
  }

  /**
   * Whether this configuration may give a peer a vote: it lists the peer, it is newer than the
   * configuration in {@code knownGroup}, and its log entry may still be committed.
   *
   * @param committedTerm the term of a committed configuration entry that is not newer than the
   *     known one; 0 when unknown. A later entry with a lower term, such as one of the last entries
   *     of a leader that was cut off, can never be committed
   */
  public boolean mayGiveVoteTo(Group knownGroup, long committedTerm, PeerId peer) {
    boolean isVoid = term > 0 && term < committedTerm;
    return peers.contains(peer) && index > knownGroup.configuration() && !isVoid;
  }

  /** Whether these are exactly the voters. */
  public boolean hasVoters(List<PeerId> voters) {
    return Set.copyOf(peers).equals(Set.copyOf(voters));
  }
}
