package io.kittenfs.leveldb;

/**
 * Finds the first hole in the logs of a database. LevelDB numbers every change: a batch carries the
 * number of its first change and the count of its changes, and the next batch, in the same log or
 * the next one, continues from there. Every log begins with a batch, and a log without a batch is
 * always the last one. Not thread-safe.
 */
final class BatchOrder {
  private static final long ANY_NUMBER = -1;

  private long next = ANY_NUMBER;
  private boolean isFirstOfLog = true;
  private boolean isFirstLog = true;
  private boolean hole;

  /** Continues with the next log. */
  void startLog() {
    hole |= !isFirstLog && isFirstOfLog;
    isFirstLog = false;
    isFirstOfLog = true;
  }

  /**
   * Whether this batch, the next readable one, directly follows the previous one. After the first
   * hole this is false for every batch.
   *
   * @param offset where the batch begins in its log
   * @param number of its first change
   * @param changes the count of its changes
   */
  boolean follows(long offset, long number, int changes) {
    hole |= (isFirstOfLog && offset != 0) || (next != ANY_NUMBER && number != next);
    isFirstOfLog = false;
    next = number + changes;
    return !hole;
  }
}
