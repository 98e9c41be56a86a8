package io.kittenfs.raft;

import io.kittenfs.error.KittenException;
import io.kittenfs.files.IoAction;
import io.kittenfs.log.LogPosition;
import java.io.IOException;
import java.util.function.BooleanSupplier;

/**
 * Copies the leader's database to this member. That is needed when the leader no longer has the
 * entries that the member lacks.
 */
@FunctionalInterface
public interface SnapshotSource {
  /**
   * Replaces the database, and everything that belongs to it, with a copy of the leader's. Blocks
   * until the transfer has ended.
   *
   * @param isCancelled checked at least every few seconds; when it is true, this fails soon
   * @param switchover to be called once, when everything has arrived
   * @throws IOException when the transfer did not succeed, or the disk failed; it will be tried
   *     again
   * @throws KittenException for the same reasons
   */
  void copy(BooleanSupplier isCancelled, Switchover switchover) throws IOException;

  /** Runs the replacement of the database, while nothing is applied to it. */
  @FunctionalInterface
  interface Switchover {
    /**
     * Runs the replacement once.
     *
     * @param copied the position up to which the copy has every entry
     * @throws IOException when this member has more entries by now; nothing was run then
     */
    void run(LogPosition copied, IoAction replacement) throws IOException;
  }
}
