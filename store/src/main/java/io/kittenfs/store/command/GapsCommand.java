package io.kittenfs.store.command;

import io.kittenfs.model.StoreGaps;
import io.kittenfs.store.record.GapRows;
import io.kittenfs.store.record.GapState;
import io.kittenfs.wire.Releases;
import java.util.Optional;

/**
 * The commands that turn format 6 on, and keep the gaps of a store true when data comes or goes.
 */
public final class GapsCommand {
  private GapsCommand() {}

  /**
   * Begins to record gaps, or goes on after a loss. The history is complete from now on.
   *
   * @param recoveries how often the group was recovered
   * @param nowMillis the leader's clock, in milliseconds since 1970
   */
  public record Begin(long recoveries, long nowMillis) implements StoreCommand<Void> {
    @Override
    public Void apply(StoreTransaction transaction) {
      long last = transaction.view().lastVersion().version();
      long now = Math.max(nowMillis, transaction.view().lastVersion().millis());
      Optional<GapState> state = transaction.view().gapState();
      if (state.isEmpty()) {
        boolean isNew = last == 0 && recoveries == 0;
        transaction.gaps().put(new GapState(isNew ? now : 0, isNew ? 0 : now, 0, recoveries, 0));
      } else if (state.get().hasUndatedLoss(recoveries)) {
        transaction.gaps().put(state.get().withLoss(now, recoveries));
      }
      return null;
    }
  }

  /**
   * Adds the {@link StoreGaps} of a store from which slots arrive. It follows {@link Begin}.
   *
   * @param gaps as in {@link GapRows}
   */
  public record Merge(long founded, long completeFrom, long undoFrom, byte[] gaps)
      implements StoreCommand<Void> {
    @Override
    public Void apply(StoreTransaction transaction) {
      GapState own = transaction.view().gapState().orElseThrow(Releases::notUpgraded);
      StoreGaps other = new StoreGaps(founded, completeFrom, undoFrom, GapRows.decode(gaps));
      transaction.gaps().put(own.plus(other));
      other.gaps().forEach(transaction.gaps()::add);
      return null;
    }
  }
}
