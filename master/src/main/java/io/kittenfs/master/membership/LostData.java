package io.kittenfs.master.membership;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.kittenfs.wire.cluster.WorkerStatus;

/**
 * The data that is lost with a removed worker.
 *
 * @param slots how many slots it owned, which other workers own from then on, empty
 * @param keys how many keys it reported last, node-local keys and cluster keys together; null if it
 *     never reported
 * @param bytes the sum of their values' sizes; null if it never reported
 */
public record LostData(int slots, Long keys, Long bytes) {
  /** The data that would be lost with this worker. */
  public static LostData of(WorkerStatus worker) {
    if (worker.lastSeen() == null) {
      return new LostData(worker.slots(), null, null);
    }
    // The last report may still include cluster keys of slots that have moved away since.
    boolean ownsSlots = worker.slots() > 0;
    return new LostData(
        worker.slots(),
        worker.keys() + (ownsSlots ? worker.clusterKeys() : 0),
        worker.bytes() + (ownsSlots ? worker.clusterBytes() : 0));
  }

  /** Whether it is known that nothing is lost. */
  @JsonIgnore
  public boolean isNothing() {
    return slots == 0 && keys != null && keys == 0;
  }

  /** A short text for use in a sentence. */
  @Override
  public String toString() {
    return slots
        + " parts of the store and "
        + (keys == null ? "an unknown number of keys" : keys + " keys (" + bytes + " bytes)");
  }
}
