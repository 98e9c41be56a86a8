package io.kittenfs.store.maintenance;

import io.kittenfs.leveldb.Database;
import io.kittenfs.log.CommandLog;
import io.kittenfs.log.LogStatus;
import io.kittenfs.model.bucket.StoreGaps;
import io.kittenfs.model.history.Erasures;
import io.kittenfs.model.history.Gap;
import io.kittenfs.store.command.GapsCommand;
import io.kittenfs.store.record.GapRows;
import io.kittenfs.store.record.StoreView;
import io.kittenfs.store.runtime.StoreClock;
import io.kittenfs.store.runtime.StoreOptions;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * Reads the {@link StoreGaps} of a store, which are the periods for which its history is
 * incomplete, and keeps them up to date. Used on the leader. Thread-safe.
 */
public record GapUpdates(
    Database database, CommandLog log, StoreOptions options, StoreClock clock) {

  private StoreView view() {
    return new StoreView(database::get);
  }

  private long recoveries() {
    return log.status().term() / LogStatus.TERMS_PER_RECOVERY;
  }

  /**
   * Begins to record gaps, unless the store does. If it has lost data and the time of that loss is
   * not recorded yet, records the current time.
   */
  public void catchUp() {
    if (view().gapState().map(state -> state.hasUndatedLoss(recoveries())).orElse(true)) {
      log.submitAndWait(new GapsCommand.Begin(recoveries(), clock.millisForDating()));
    }
  }

  /** The gaps that may concern keys with a prefix, in this copy. */
  public StoreGaps gapsUnderPrefix(String prefix) {
    StoreView view = view();
    // Read the gaps before the state, into which the oldest gaps may be merged meanwhile.
    List<Gap> gaps =
        Stream.concat(
                (GapRows.folderOf(prefix).isEmpty()
                        ? GapRows.all(database.residentRows()).flatMap(List::stream)
                        : view.gaps(prefix).stream())
                    .filter(gap ->
                        !Erasures.isErasure(gap) && gap.restrictedToPrefix(prefix).isPresent()),
                recentErasures(view).filter(gap -> Erasures.below(prefix, gap).isPresent()))
            .toList();
    return view.gapState()
        .map(state ->
            new StoreGaps(
                state.founded(),
                state.completeFrom(),
                view.isInVersionedBucket(prefix) ? 0 : state.undoFrom(),
                gaps,
                view.gapsOfRecoveries()))
        .orElse(StoreGaps.UNKNOWN);
  }

  /** The {@link Erasures} of values that undo would otherwise still keep. */
  private Stream<Gap> recentErasures(StoreView view) {
    long periodMillis = options.keepDeleted().get().map(Duration::toMillis).orElse(Long.MAX_VALUE);
    return view.gaps(Erasures.PREFIX).stream()
        .filter(gap -> clock.millisForDating() - gap.span().to() < periodMillis);
  }

  /** The gaps that must go along with a slot that moves away. */
  public StoreGaps ofLeavingSlot() {
    catchUp();
    return gapsUnderPrefix("");
  }

  /**
   * Adds the history gaps of another store, from which slots are moving here, to those of this
   * store. May be repeated.
   */
  public void merge(StoreGaps other) {
    catchUp();
    StoreView view = view();
    List<Gap> news =
        other.gaps().stream()
            .filter(gap -> view.gaps(gap.prefix()).stream().noneMatch(own -> own.encloses(gap)))
            .toList();
    if (view.gapState()
        .filter(own -> !news.isEmpty() || !own.plus(other).equals(own))
        .isPresent()) {
      log.submitAndWait(
          new GapsCommand.Merge(
              other.founded(), other.completeFrom(), other.undoFrom(), GapRows.encode(news)));
    }
    if (!other.ofRecoveries().stream()
        .allMatch(gap -> view.gapsOfRecoveries().stream().anyMatch(own -> own.encloses(gap)))) {
      log.submitAndWait(new GapsCommand.Recovered(0, GapRows.encode(other.ofRecoveries())));
    }
  }
}
