package io.kittenfs.store.maintenance;

import io.kittenfs.model.cluster.SlotArrival;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The moves out of a store that a thread of this process leads. Any other move that has begun must
 * be abandoned, or its slot would refuse writes forever. Thread-safe.
 */
public final class LiveMoves {
  /** Stands for a number that is not known yet; real ones are above 0. */
  private static final long BEGINNING = 0;

  private final Map<Integer, Long> moves = new ConcurrentHashMap<>();

  /**
   * Adds a move of this slot. Called before the command that begins it, so that the move is not
   * abandoned by mistake.
   */
  public void begin(int slot) {
    moves.putIfAbsent(slot, BEGINNING);
  }

  /** Sets the number that a move got from its command. */
  public void began(SlotArrival arrival) {
    moves.put(arrival.slot(), arrival.move());
  }

  /** Removes a move whose first command failed, or may have failed. */
  public void didNotBegin(int slot) {
    moves.remove(slot, BEGINNING);
  }

  /** Removes a move that no thread leads. */
  public void end(SlotArrival arrival) {
    moves.remove(arrival.slot(), arrival.move());
  }

  boolean isLive(int slot) {
    return moves.containsKey(slot);
  }

  /** Removes all moves. */
  void clear() {
    moves.clear();
  }
}
