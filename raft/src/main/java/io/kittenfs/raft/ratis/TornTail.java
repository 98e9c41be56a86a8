package io.kittenfs.raft.ratis;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repairs the end of a log before Ratis opens it. An entry that was being written when the process
 * or the power failed was never acknowledged, and is removed; Ratis would treat it as damage. Any
 * other damage is refused: a member that has forgotten what it acknowledged must not vote.
 */
final class TornTail {
  private static final Logger LOG = LoggerFactory.getLogger(TornTail.class);

  /** The unit in which a file reaches the disk. */
  private static final int PAGE_BYTES = 4096;

  private final SegmentFiles files;

  TornTail(SegmentFiles files) {
    this.files = files;
  }

  /**
   * Removes an incomplete end.
   *
   * @param afterPowerLoss whether the last writes may have reached the disk partially
   * @return the Ratis index after the last entry; negative if there are no files
   * @throws IOException when the log is damaged in another way; nothing was changed
   */
  long repair(boolean afterPowerLoss) throws IOException {
    long next = -1;
    for (SegmentFiles.Segment segment : files.segments()) {
      if (next >= 0 && segment.start() != next) {
        throw new IOException("entries " + next + " to " + (segment.start() - 1) + " are missing");
      }
      SegmentScan scan = new SegmentScan(segment);
      if (segment.isOpen()) {
        repair(segment.file(), scan, afterPowerLoss);
      } else if (scan.nextIndex() != segment.end().getAsLong() + 1) {
        throw damaged(segment.file(), scan);
      }
      next = scan.nextIndex();
    }
    return next;
  }

  private void repair(Path file, SegmentScan scan, boolean afterPowerLoss) throws IOException {
    if (!scan.isDamaged()) {
      return;
    }
    // Pages that were synced together may have reached the disk in any order, so there may be a
    // hole.
    boolean lost =
        afterPowerLoss && (!scan.hasEntryAfterDamage() || scan.isMissingPage(PAGE_BYTES));
    boolean torn = lost || scan.endsWithPartialEntry();
    if (!torn) {
      throw damaged(file, scan);
    }
    LOG.warn(
        "The end of {} from byte {} was being written when this server stopped, and"
            + " was never acknowledged; removed it",
        file,
        scan.validEnd());
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      channel.truncate(scan.validEnd());
      channel.force(true);
    }
  }

  private static IOException damaged(Path file, SegmentScan scan) {
    return new IOException(
        file
            + " is damaged at byte "
            + scan.validEnd()
            + ", where entry "
            + scan.nextIndex()
            + " should be. This disk must be replaced as a member of the disk set");
  }
}
