package io.kittenfs.master.registry;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.kittenfs.master.plan.Move;
import io.kittenfs.model.cluster.SlotTable;
import io.kittenfs.wire.cluster.RebalanceStatus.State;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * A rebalance as the registry stores it. Which of its moves are done follows from the owners of the
 * slots. Immutable.
 *
 * @param state whether it is running
 * @param groups the groups over which the plan spreads the slots; empty when the plan must still be
 *     made
 * @param moves all planned moves; done ones stay until the next plan
 * @param movesBefore how many moves were done in earlier plans of this rebalance
 * @param startedAt when it began; null when there never was one
 * @param endedAt when it was done or stopped; null while it is running
 * @param byRoom whether the plan follows the free space of the disks, and not their sizes
 */
@RecordBuilder
public record Rebalance(
    State state,
    @JsonProperty("workers") SortedSet<Integer> groups,
    List<Move> moves,
    int movesBefore,
    Instant startedAt,
    Instant endedAt,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY)
        boolean byRoom)
    implements RebalanceBuilder.With {
  /** The state before the first rebalance. */
  public static final Rebalance NONE =
      new Rebalance(State.IDLE, new TreeSet<>(), List.of(), 0, null, null, false);

  /** Copies the lists. */
  public Rebalance {
    groups = new TreeSet<>(groups);
    moves = List.copyOf(moves);
  }

  /** Whether the rebalance is running. */
  @JsonIgnore
  public boolean isRunning() {
    return state == State.RUNNING;
  }

  /** The moves that are not done, in the order of the plan. */
  public List<Move> remainingMoves(SlotTable table) {
    return moves.stream().filter(move -> move.isPending(table)).toList();
  }

  /** How many moves are done, including those of earlier plans. */
  public int doneMoveCount(SlotTable table) {
    return movesBefore + moves.size() - remainingMoves(table).size();
  }

  /** How many moves were planned, including the done ones of earlier plans. */
  public int plannedMoveCount() {
    return movesBefore + moves.size();
  }

  /**
   * Returns this rebalance with a new plan, or a new rebalance with that plan when none is running.
   */
  public Rebalance withNewPlan(
      SortedSet<Integer> overGroups, List<Move> plan, SlotTable table, Instant now) {
    return isRunning()
        ? new Rebalance(
            State.RUNNING, overGroups, plan, doneMoveCount(table), startedAt, null, false)
        : new Rebalance(State.RUNNING, overGroups, plan, 0, now, null, false);
  }

  /**
   * Returns this rebalance without a plan, so that a new one is made; a new rebalance when none is
   * running.
   */
  public Rebalance withNewPlanRequested(SlotTable table, Instant now) {
    return withNewPlan(new TreeSet<>(), remainingMoves(table), table, now);
  }

  /** Returns this rebalance after its end. */
  public Rebalance ended(State endState, Instant now) {
    return with().state(endState).endedAt(now).build();
  }

  /** Returns this rebalance after the workers changed: a stopped one may start again. */
  public Rebalance reactivated() {
    return state == State.STOPPED ? withState(State.IDLE) : this;
  }
}
