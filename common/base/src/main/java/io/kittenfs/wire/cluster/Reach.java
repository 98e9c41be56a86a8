package io.kittenfs.wire.cluster;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.util.List;

/**
 * Which leaders, and which other members of its groups, a worker can call. A worker that is neither
 * answering nor silent has only just stopped answering, or was not asked yet. Immutable.
 *
 * @param answering the indices of the workers that have just answered
 * @param silent the indices of the workers that have not answered for seconds
 * @param raftClosed the indices of the workers that answer, but whose Raft port has taken no
 *     connection for seconds
 */
public record Reach(
    List<Integer> answering,
    List<Integer> silent,
    @JsonSetter(nulls = Nulls.AS_EMPTY) List<Integer> raftClosed) {
  /** Checks what arrives from other nodes, and copies the lists. */
  public Reach {
    answering = List.copyOf(answering);
    silent = List.copyOf(silent);
    raftClosed = List.copyOf(raftClosed);
  }
}
