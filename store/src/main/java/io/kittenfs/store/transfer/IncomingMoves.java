package io.kittenfs.store.transfer;

import io.kittenfs.error.KittenException;
import io.kittenfs.model.cluster.SlotArrival;
import io.kittenfs.model.cluster.SlotDigest;
import io.kittenfs.store.blob.StagedValues;
import io.kittenfs.store.command.MoveInCommand;
import io.kittenfs.store.maintenance.ImportSilence;
import io.kittenfs.store.record.StoreView;
import io.kittenfs.store.runtime.Submitter;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The steps of a move at its destination. {@link Slots} describes their order together with those
 * of {@link OutgoingMoves} at its source. Thread-safe.
 */
public final class IncomingMoves {
  private final Submitter submitter;
  private final StagedValues values;
  private final StoreView view;
  private final ImportSilence silence;
  private final Map<Integer, SlotImport> imports = new ConcurrentHashMap<>();

  public IncomingMoves(
      Submitter submitter, StagedValues values, StoreView view, ImportSilence silence) {
    this.submitter = submitter;
    this.values = values;
    this.view = view;
    this.silence = silence;
  }

  /**
   * Begins to import the slot, beside any data that is already here. An older import of the slot is
   * abandoned.
   *
   * @param sourceGroupId the id of the source group
   * @throws KittenException CONFLICT unless epoch and move are newer than those known here
   */
  public void beginImport(SlotArrival arrival, int sourceGroupId) {
    submitter.submit(
        new MoveInCommand.Begin(arrival.slot(), arrival.epoch(), arrival.move(), sourceGroupId));
    submitter.wakeJanitor();
  }

  /**
   * Begins and completes the import of empty slots in one step, so that only the taking of
   * ownership remains. Older imports of these slots are abandoned.
   *
   * @param sourceGroupId the id of the source group
   * @return the slots whose epochs and moves are newer than those known here; nothing changed for
   *     the others
   * @throws KittenException DISK_FULL when there is no room
   */
  public List<SlotArrival> importEmpty(Collection<SlotArrival> arrivals, int sourceGroupId) {
    values.checkSpace();
    Map<SlotArrival, Void> taken =
        submitter.submitAll(
            arrivals,
            it -> new MoveInCommand.BeginEmpty(it.slot(), it.epoch(), it.move(), sourceGroupId));
    submitter.wakeJanitor();
    return List.copyOf(taken.keySet());
  }

  /**
   * Opens the import of this move to receive records. The caller closes it. Another one that is
   * still open for the slot accepts no more records.
   *
   * @throws KittenException UNKNOWN_IMPORT when this move has no import here, DISK_FULL when there
   *     is no room
   */
  public SlotImport openImport(SlotArrival arrival) {
    submitter.awaitReadable();
    view.requireImporting(arrival.slot(), arrival.epoch(), arrival.move());
    values.checkSpace();
    SlotImport[] opened = new SlotImport[1];
    opened[0] =
        new SlotImport(submitter, values, arrival, () -> onImportClosed(arrival, opened[0]));
    silence.opened(opened[0], arrival);
    SlotImport older = imports.put(arrival.slot(), opened[0]);
    if (older != null) {
      older.supersede();
    }
    return opened[0];
  }

  private void onImportClosed(SlotArrival arrival, SlotImport stream) {
    imports.remove(arrival.slot(), stream);
    silence.closed(stream);
  }

  /**
   * Ends the import and returns the digest of what arrived. It must equal the {@link Slots#digest}
   * of the frozen source; otherwise both sides abandon the move. Later streams are refused with
   * CONFLICT.
   *
   * @throws KittenException UNKNOWN_IMPORT when this move has no import here
   */
  public SlotDigest sealImport(SlotArrival arrival) {
    return submitter.submit(
        new MoveInCommand.Seal(arrival.slot(), arrival.epoch(), arrival.move()));
  }

  /**
   * Takes ownership of slots, with the imported records. Does nothing for slots that have already
   * been owned here in these epochs or newer ones.
   *
   * @param lastVersion the last version of the source at its release
   * @return the slots that are or were owned here. The moves of the others are unknown here or not
   *     sealed. They can never be completed, so the source may {@link OutgoingMoves#reclaim} these
   *     slots
   */
  public List<SlotArrival> takeOwnership(Collection<SlotArrival> arrivals, long lastVersion) {
    return takeOwnership(arrivals, lastVersion, 0);
  }

  /**
   * Takes ownership of slots like {@link #takeOwnership(Collection, long)}, and also gives them the
   * {@link Slots#horizon} that they had at the source, so that the feed's cursors stay valid.
   */
  public List<SlotArrival> takeOwnership(
      Collection<SlotArrival> arrivals, long lastVersion, long horizon) {
    submitter.watch().prepareForVersion(lastVersion);
    Map<SlotArrival, Boolean> owned =
        submitter.submitAll(
            arrivals,
            it -> new MoveInCommand.Own(it.slot(), it.epoch(), it.move(), lastVersion, horizon));
    // The source drops its copies next, so the slots must be durable, even where writes are not
    // synced at once.
    submitter.makeDurable();
    return owned.keySet().stream().filter(owned::get).toList();
  }

  /**
   * Abandons an import and drops its records. The move is unknown here afterwards.
   *
   * @throws KittenException CONFLICT when the slot is owned here in this epoch or a newer one
   */
  public void abandonImport(SlotArrival arrival) {
    submitter.submit(new MoveInCommand.Abandon(arrival.slot(), arrival.epoch(), arrival.move()));
    submitter.wakeJanitor();
  }
}
