package io.kittenfs.store.command;

import io.kittenfs.model.Key;
import io.kittenfs.model.Span;
import io.kittenfs.model.bucket.StoreGaps;
import io.kittenfs.model.history.Erasures;
import io.kittenfs.model.history.Gap;
import io.kittenfs.store.record.GapRows;
import io.kittenfs.store.record.GapState;
import io.kittenfs.store.record.StoreView;
import java.util.List;
import java.util.Optional;

/**
 * The commands that keep the gaps of a store correct when data arrives or is lost. A gap is a
 * period for which the history of some keys is incomplete.
 */
public final class GapsCommand {
  private GapsCommand() {}

  /**
   * Starts the recording of gaps, or resumes it after an unknown amount of data was lost. The
   * store's history counts as complete from the time of this command.
   *
   * @param recoveries how often the group was recovered
   * @param nowMillis the leader's clock, in milliseconds since 1970
   */
  public record Begin(long recoveries, long nowMillis) implements StoreCommand<Void> {
    @Override
    public Void apply(StoreTransaction transaction) {
      long last = transaction.view().lastVersion().version();
      long now = Math.max(nowMillis, transaction.view().lastVersion().lastChangeMillis());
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
   * Adds gaps to {@link StoreGaps#ofRecoveries}.
   *
   * @param recoveries the number of recoveries of this group that the command accounts for; 0 for
   *     gaps that arrive with slots
   * @param gaps as in {@link GapRows}
   */
  public record Recovered(long recoveries, byte[] gaps) implements StoreCommand<Void> {
    /**
     * The command for a surviving copy that has applied nothing since its recovery. Empty if the
     * copy records no gaps, or has accounted for this recovery already.
     */
    public static Optional<Recovered> of(StoreView survivor, long recoveries, long nowMillis) {
      long last = survivor.lastVersion().lastChangeMillis();
      Gap lost = Gap.of("", new Span(last, Math.max(nowMillis, last + 1)));
      return survivor
          .gapState()
          .filter(state -> state.recoveries() < recoveries)
          .map(state -> new Recovered(recoveries, GapRows.encode(List.of(lost))));
    }

    @Override
    public Void apply(StoreTransaction transaction) {
      GapState state = transaction.view().gapState().orElseThrow();
      transaction.gaps().put(state.withLoss(state.completeFrom(), recoveries));
      transaction.gaps().addGapsOfRecoveries(GapRows.decode(gaps));
      return null;
    }
  }

  /**
   * Adds the {@link StoreGaps} of a store from which slots arrive. The store must have applied
   * {@link Begin} before.
   *
   * @param gaps as in {@link GapRows}
   */
  public record Merge(long founded, long completeFrom, long undoFrom, byte[] gaps)
      implements StoreCommand<Void> {
    /**
     * The command that records one of the {@link Erasures}. Empty if the store has such a record,
     * or records no gaps.
     */
    public static Optional<Merge> ofErasure(StoreView store, Key key, Span deleted) {
      Gap gap = Erasures.of(key, deleted);
      return store.gapState().isPresent()
              && store.gaps(gap.prefix()).stream().noneMatch(own -> own.encloses(gap))
          ? Optional.of(new Merge(Long.MAX_VALUE, 0, 0, GapRows.encode(List.of(gap))))
          : Optional.empty();
    }

    @Override
    public Void apply(StoreTransaction transaction) {
      GapState own = transaction.view().gapState().orElseThrow();
      StoreGaps other =
          new StoreGaps(founded, completeFrom, undoFrom, GapRows.decode(gaps), List.of());
      transaction.gaps().put(own.plus(other));
      other.gaps().forEach(transaction.gaps()::add);
      return null;
    }
  }
}
