package io.kittenfs.store.command;

import io.kittenfs.model.KeyHash;
import io.kittenfs.store.record.HistoryEntry;
import io.kittenfs.store.record.JumpState;
import io.kittenfs.store.record.KeyHistory;
import io.kittenfs.store.record.LastVersion;
import io.kittenfs.store.record.Layer;
import io.kittenfs.store.record.Redating;
import io.kittenfs.store.record.SlotState;
import io.kittenfs.store.record.StoreView;
import io.kittenfs.store.record.StoredRecord;
import java.util.List;
import java.util.Optional;

/**
 * The commands that keep the dates in a store true when its clock goes back; see {@link JumpState}.
 * Times are in milliseconds since 1970.
 */
public final class ClockCommand {
  private ClockCommand() {}

  /**
   * Compares the leader's clock with the time of the store's last version, and records whether the
   * clock has gone back.
   */
  public record Check(long nowMillis, boolean isBelieved) implements StoreCommand<Void> {
    @Override
    public Void apply(StoreTransaction transaction) {
      LastVersion last = transaction.view().lastVersion();
      JumpState before = transaction.view().jumpState();
      JumpState state = before.next(last, nowMillis, isBelieved);
      if (!state.equals(before)) {
        transaction.put(state);
        if (isBelieved && last.isAheadOf(nowMillis)) {
          transaction.put(last.datedByClock(nowMillis));
        }
      }
      return null;
    }
  }

  /**
   * Corrects the dates of some records.
   *
   * @param hashes the addresses of the records
   * @param earliest a time in milliseconds since 1970 that is passed to {@link JumpState#redating}
   *     to compute the corrected dates
   */
  public record Redate(int slot, Layer layer, List<KeyHash> hashes, long earliest)
      implements StoreCommand<Void> {
    @Override
    public Void apply(StoreTransaction transaction) {
      SlotState state = transaction.view().requireWritable(slot);
      redating(transaction.view(), earliest)
          .ifPresent(dates -> hashes.forEach(hash -> redate(transaction, state, hash, dates)));
      return null;
    }

    private void redate(
        StoreTransaction transaction, SlotState state, KeyHash hash, Redating dates) {
      Optional<StoredRecord> found =
          transaction.view().record(layer, slot, state.generation(), hash);
      if (found.isEmpty()) {
        return;
      }
      StoredRecord right = dates.corrected(new HistoryEntry(layer, found.get()));
      if (!right.metadata().equals(found.get().metadata())) {
        transaction.writeKeepingValue(
            slot, layer.generationNumber(state.generation()), hash, found.get(), right);
        transaction.logChange(slot, state, hash);
        if (KeyHistory.ALL_LAYERS.contains(layer)) {
          transaction.gaps().recordChangeAtUnknownTime(right.metadata().key(), dates.unknown());
        }
      }
    }
  }

  /**
   * Ends the correction of dates after the last {@link Redate}. Also corrects the dates of the
   * gaps, which are the periods for which the history is incomplete.
   */
  public record Settle(long earliest) implements StoreCommand<Void> {
    @Override
    public Void apply(StoreTransaction transaction) {
      StoreView view = transaction.view();
      Optional<Redating> dates = redating(view, earliest);
      if (dates.isPresent()) {
        transaction.gaps().redate(dates.get());
        transaction.put(view.jumpState().settled());
      }
      return null;
    }
  }

  /**
   * Makes all later versions higher than a version from the future, which arrives with a slot or
   * from a backup. The time of the store does not jump ahead with it.
   */
  public record Skip(long version, long nowMillis) implements StoreCommand<Void> {
    @Override
    public Void apply(StoreTransaction transaction) {
      LastVersion last = transaction.view().lastVersion();
      if (version > last.version()) {
        transaction.put(
            last.datedByClock(Math.max(nowMillis, last.lastChangeMillis())).raisedTo(version));
      }
      return null;
    }
  }

  private static Optional<Redating> redating(StoreView view, long earliest) {
    return Optional.of(view.jumpState())
        .filter(state -> state.stage() == JumpState.Stage.REDATING)
        .map(state -> state.redating(earliest, view.lastVersion()));
  }
}
