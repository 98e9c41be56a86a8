package io.kittenfs.model.cluster;

/**
 * What takes the space on a worker's disk, in bytes. Stores that are closed do not count.
 *
 * @param values the values of all its stores, also of copies that it does not lead
 * @param kept the deleted and replaced values that are kept for undo
 * @param logs the logs of replicated groups
 * @param reclaiming what is about to be freed; an estimate
 * @param other keys, indexes, and dead rows that are too few for a compaction
 */
public record SpaceUse(long values, long kept, long logs, long reclaiming, long other) {
  /** Nothing. */
  public static final SpaceUse NONE = ofLogs(0);

  /** Only logs. */
  public static SpaceUse ofLogs(long bytes) {
    return new SpaceUse(0, 0, bytes, 0, 0);
  }

  /** The sum of both. */
  public SpaceUse plus(SpaceUse more) {
    return new SpaceUse(
        values + more.values,
        kept + more.kept,
        logs + more.logs,
        reclaiming + more.reclaiming,
        other + more.other);
  }
}
