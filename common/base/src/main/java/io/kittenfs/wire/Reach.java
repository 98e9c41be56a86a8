package io.kittenfs.wire;

import java.util.List;

/**
 * Which leaders, and which other members of its groups, a worker can call. One that is in neither
 * list has only just stopped answering, or was not asked yet. Immutable.
 *
 * @param answering the indices of those that have just answered
 * @param silent the indices of those that have not answered for seconds
 */
public record Reach(List<Integer> answering, List<Integer> silent) {
  /** Checks what arrives from other nodes, and copies the lists. */
  public Reach {
    answering = List.copyOf(answering);
    silent = List.copyOf(silent);
  }
}
