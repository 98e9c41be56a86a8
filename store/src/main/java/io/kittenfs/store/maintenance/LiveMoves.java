package io.kittenfs.store.maintenance;

import io.kittenfs.model.cluster.SlotArrival;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The outgoing slot moves of a store that a thread of this process is currently running. Any other
 * move that has begun must be abandoned, or its slot would refuse writes forever. Thread-safe.
 */
public final class LiveMoves {
  /**
   * The placeholder for the number of a move whose first command has not returned yet. Real move
   * numbers are above 0.
   */
  private static final long UNKNOWN_MOVE_NUMBER = 0;

  private final Map<Integer, Long> moves = new ConcurrentHashMap<>();

  /**
   * Adds a move of this slot. Called before the command that begins it, so that the move is not
   * abandoned by mistake.
   */
  public void begin(int slot) {
    moves.putIfAbsent(slot, UNKNOWN_MOVE_NUMBER);
  }

  /** Sets the number that a move got from its command. */
  public void setMoveNumber(SlotArrival arrival) {
    moves.put(arrival.slot(), arrival.move());
  }

  /** Removes a move whose first command failed, or may have failed. */
  public void didNotBegin(int slot) {
    moves.remove(slot, UNKNOWN_MOVE_NUMBER);
  }

  /** Removes a move when its thread has stopped running it. */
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
