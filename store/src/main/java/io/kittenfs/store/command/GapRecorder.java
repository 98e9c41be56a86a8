package io.kittenfs.store.command;

import io.kittenfs.log.Transaction;
import io.kittenfs.model.InternalKeys;
import io.kittenfs.model.Key;
import io.kittenfs.model.Span;
import io.kittenfs.model.history.Gap;
import io.kittenfs.store.record.GapRows;
import io.kittenfs.store.record.GapState;
import io.kittenfs.store.record.HistoryEntry;
import io.kittenfs.store.record.KeyHistory;
import io.kittenfs.store.record.Layer;
import io.kittenfs.store.record.Redating;
import io.kittenfs.store.record.RowKeys;
import io.kittenfs.store.record.StoreView;
import io.kittenfs.store.record.StoredRecord;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Records a {@link Gap}, a period for which the history is incomplete, whenever a command removes
 * the only record that shows when a value was present. Like {@link LockGuard}, the recorder sees
 * every record that a command writes or removes, and compares the two sets at the end of the
 * command.
 */
final class GapRecorder {
  /**
   * The maximum number of folders without versioning that keep their own row of gaps after a
   * cleanup. Between two cleanups, there may be twice as many.
   */
  static final int MAX_FOLDERS = 256;

  private final Transaction txn;
  private final StoreView view;
  private final List<KeySpan> removed = new ArrayList<>();
  private final List<KeySpan> written = new ArrayList<>();
  private boolean recordsGapsPerKey;

  private record KeySpan(Key key, Span span) {}

  GapRecorder(Transaction txn) {
    this.txn = txn;
    this.view = new StoreView(txn::get);
  }

  /**
   * Records the gaps of this command under the full key. By default a gap is recorded under the
   * key's folder, so that the name of a removed key does not stay in the store.
   */
  void recordGapsPerKey() {
    recordsGapsPerKey = true;
  }

  /**
   * Notes the periods of presence in the old and the new state of a record, so that the periods
   * which the command loses can be recorded as gaps at its end.
   */
  void changed(
      int slot, int generation, Optional<StoredRecord> before, Optional<StoredRecord> after) {
    Layer layer = Layer.of(generation);
    if (!KeyHistory.ALL_LAYERS.contains(layer)) {
      return;
    }
    if (before.isPresent() && view.slot(slot).ownsVisibleGeneration(generation)) {
      visit(
          new HistoryEntry(layer, before.get()),
          span -> {
            if (!written.remove(span)) {
              removed.add(span);
            }
          });
    }
    after.ifPresent(record -> visit(new HistoryEntry(layer, record), written::add));
  }

  private static void visit(HistoryEntry entry, Consumer<KeySpan> visitor) {
    Key key = entry.metadata().key();
    if (hasHistory(key)) {
      entry.spansWhenPresent().forEach(span -> visitor.accept(new KeySpan(key, span)));
      if (!entry.timeline().lost().isEmpty()) {
        visitor.accept(new KeySpan(key, entry.timeline().lost()));
      }
    }
  }

  /**
   * Writes a gap for each period of presence that the command removed and did not write again in
   * another record.
   */
  void write() {
    if (removed.isEmpty()) {
      return;
    }
    long now = view.lastVersion().lastChangeMillis();
    for (KeySpan gone : removed) {
      Span past = gone.span().before(now);
      if (written.stream()
          .noneMatch(kept -> kept.span().encloses(past) && kept.key().equals(gone.key()))) {
        add(gone.key(), past);
      }
    }
  }

  private void add(Key key, Span span) {
    String text = key.text();
    add(Gap.of(recordsGapsPerKey ? text : text.substring(0, text.lastIndexOf('/') + 1), span));
  }

  /**
   * Records a gap for the span in which a key changed at an unknown time. It replaces the gaps that
   * this command has left so far.
   */
  void recordChangeAtUnknownTime(Key key, Span changeSpan) {
    removed.clear();
    if (hasHistory(key)) {
      add(key, changeSpan);
    }
  }

  /** Notes that a key may have had any value before the cluster began. */
  void addBeforeFounding(Key key) {
    view.gapState().ifPresent(state -> add(key, new Span(0, state.founded())));
  }

  /** Corrects the dates of all gaps. */
  void redate(Redating dates) {
    for (List<Gap> gaps : GapRows.all(txn.residentRows()).toList()) {
      redate(rowOf(gaps.get(0)), gaps, dates);
    }
    redate(RowKeys.gapsOfRecoveries(), view.gapsOfRecoveries(), dates);
    view.gapState().ifPresent(state -> put(state.withTimes(dates::latestPossible)));
  }

  void addGapsOfRecoveries(List<Gap> gaps) {
    for (Gap gap : gaps) {
      txn.put(RowKeys.gapsOfRecoveries(), GapRows.encode(Gap.add(view.gapsOfRecoveries(), gap)));
    }
  }

  private void redate(byte[] row, List<Gap> gaps, Redating dates) {
    List<Gap> right = List.of();
    for (Gap gap : gaps) {
      right = Gap.add(right, Gap.of(gap.prefix(), dates.widenedToPossibleTimes(gap.span())));
    }
    if (!right.isEmpty() && !right.equals(gaps)) {
      txn.put(row, GapRows.encode(right));
    }
  }

  private static boolean hasHistory(Key key) {
    return !InternalKeys.isInReservedFolder(key.text()) && !InternalKeys.isMirrorState(key);
  }

  /** Adds a gap. Before {@link GapsCommand.Begin}, the whole past counts as one. */
  void add(Gap gap) {
    if (view.gapState().isEmpty()) {
      return;
    }
    List<Gap> before = view.gaps(gap.prefix());
    List<Gap> after = Gap.add(before, gap);
    if (!after.equals(before)) {
      if (before.isEmpty()) {
        limitGapRows();
      }
      txn.put(rowOf(gap), GapRows.encode(after));
    }
  }

  private static byte[] rowOf(Gap gap) {
    return RowKeys.gaps(GapRows.folderOf(gap.prefix()));
  }

  /**
   * Limits the number of rows with gaps, since any first segment of a key may be a folder. The
   * oldest rows of folders without versions are merged into one shared time.
   */
  private void limitGapRows() {
    GapState state = view.gapState().orElseThrow();
    if (state.newRows() < MAX_FOLDERS) {
      put(state.withNewRows(state.newRows() + 1, 0));
      return;
    }
    Comparator<Gap> byEnd = Comparator.comparing(Gap::to);
    List<Gap> oldest =
        GapRows.all(txn.residentRows())
            .map(gaps -> Collections.max(gaps, byEnd))
            .filter(last -> !view.isInVersionedBucket(last.prefix()))
            .sorted(byEnd.reversed())
            .skip(MAX_FOLDERS)
            .toList();
    oldest.forEach(last -> txn.delete(rowOf(last)));
    put(state.withNewRows(1, oldest.isEmpty() ? 0 : oldest.get(0).span().to()));
  }

  /**
   * Gives a bucket whose versioning was just turned on its own copy of the gap that all folders
   * without versions share.
   */
  void beginVersions(String bucket) {
    view.gapState().ifPresent(state -> add(Gap.of(bucket + "/", new Span(0, state.undoFrom()))));
  }

  /**
   * Records that unknown keys were lost, so that the history of the whole store counts as
   * incomplete.
   */
  void recordUnknownLoss() {
    view.gapState().ifPresent(state -> put(state.withLoss(Span.OPEN_END_MILLIS, 0)));
  }

  void put(GapState state) {
    txn.put(RowKeys.gapState(), state.encode());
  }
}
