package io.kittenfs.worker.moves;

import io.kittenfs.model.bucket.StoreGaps;
import io.kittenfs.model.bucket.WriteRules;
import io.kittenfs.model.cluster.SlotArrival;
import io.kittenfs.model.cluster.SlotDigest;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;

/**
 * The destination of a move, as its source sees it: the worker that leads the group that receives
 * the slot. It refuses the steps of any move that it is not receiving. Every method throws {@link
 * io.kittenfs.error.KittenException} when the other side refuses or gives no answer.
 */
public interface Destination {
  /** Writes a stream of records. */
  @FunctionalInterface
  interface RecordsWriter {
    /**
     * Writes everything, including the end mark.
     *
     * @throws IOException when the receiver or this side's disk fails
     */
    void writeTo(OutputStream out) throws IOException;
  }

  /**
   * Makes the destination begin to receive a slot. It stores the records apart, where no client
   * sees them until it owns the slot.
   *
   * @param sourceGroupId id of the source group
   */
  void begin(SlotArrival arrival, int sourceGroupId);

  /** Sends records and removals of the slot to the destination. The request is never repeated. */
  void receive(SlotArrival arrival, RecordsWriter records);

  /**
   * Sends the last records and removals of the slot, and returns the destination's digest of
   * everything that it has received. The request is never repeated.
   *
   * @param deadline for the whole call
   */
  SlotDigest receiveLast(SlotArrival arrival, RecordsWriter records, Duration deadline);

  /**
   * Offers empty slots. They need no copying, so only {@link #takeOwnership} must follow.
   *
   * @param sourceGroupId id of the source group
   * @return the slots that it accepts
   */
  List<SlotArrival> importEmpty(List<SlotArrival> arrivals, int sourceGroupId);

  /** Makes the destination obey these rules, unless it has later ones. May be repeated. */
  void applyRules(WriteRules rules);

  /** Adds the gaps in the histories of the source to those of the destination. May be repeated. */
  void merge(StoreGaps gaps);

  /**
   * Makes the destination the owner of slots. May be repeated.
   *
   * @param lastVersion highest version that the source ever gave, or a higher one
   * @param horizon the version above which all these slots have complete records for the feed, so
   *     that a cursor below it may have missed changes; 0 for none
   * @return the slots that the destination owns; it never owns the others from now on
   */
  List<SlotArrival> takeOwnership(List<SlotArrival> arrivals, long lastVersion, long horizon);

  /** Makes the destination drop what it received. May be repeated. */
  void abandon(SlotArrival arrival);
}
