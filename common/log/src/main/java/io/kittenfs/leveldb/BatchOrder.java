package io.kittenfs.leveldb;

/**
 * Finds the first hole in the logs of a database. LevelDB numbers every change: a batch carries the
 * number of its first change and the count of its changes, and the next batch, in the same log or
 * the next one, continues from there. Every log begins with a batch, and a log without a batch is
 * always the last one. Not thread-safe.
 */
final class BatchOrder {
  private static final long ANY_SEQUENCE_NUMBER = -1;

  private long nextSequenceNumber = ANY_SEQUENCE_NUMBER;
  private boolean isFirstOfLog = true;
  private boolean isFirstLog = true;
  private boolean hasFoundGap;

  /** Continues with the next log. */
  void startLog() {
    hasFoundGap |= !isFirstLog && isFirstOfLog;
    isFirstLog = false;
    isFirstOfLog = true;
  }

  /**
   * Whether this batch, the next readable one, directly follows the previous one. After the first
   * hole this is false for every batch.
   *
   * @param offsetInLog where the batch begins in its log
   * @param firstSequenceNumber of its first change
   * @param changeCount the count of its changes
   */
  boolean followsPreviousBatch(long offsetInLog, long firstSequenceNumber, int changeCount) {
    hasFoundGap |=
        (isFirstOfLog && offsetInLog != 0)
            || (nextSequenceNumber != ANY_SEQUENCE_NUMBER
                && firstSequenceNumber != nextSequenceNumber);
    isFirstOfLog = false;
    nextSequenceNumber = firstSequenceNumber + changeCount;
    return !hasFoundGap;
  }
}
