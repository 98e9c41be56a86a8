package io.kittenfs.raft.ratis;

import io.kittenfs.log.LogPosition;
import io.kittenfs.raft.Consensus.Events;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/**
 * Decides when entries are removed from the log of a group, and which. Ratis would decide by their
 * number ({@code log.purge.preservation.log.num}), which does not reflect their size. One thread
 * calls {@link #onEntryApplied}, another one {@link #compact}.
 */
final class LogCompaction {
  /** On a full disk, this many files are kept for members that lack entries. */
  private static final int SEGMENTS_ON_FULL_DISK = 2;

  private final RatisSettings.Compaction settings;
  private final BooleanSupplier isDiskFull;
  private final SegmentFiles files;
  private final Events events;
  private final Supplier<Map<String, Long>> commitIndexByMember;
  private final LongConsumer purgeUpToIndex;
  private long bytesSinceCompaction;
  private volatile long lastPurgedIndex = -1;

  /**
   * @param commitIndexByMember the index that each other member is known to have committed, by its
   *     name; negative if it is unknown
   * @param purgeUpToIndex removes entries up to this Ratis index
   * @throws IOException when the files cannot be listed
   */
  LogCompaction(
      RatisSettings.Compaction settings,
      BooleanSupplier isDiskFull,
      SegmentFiles files,
      Events events,
      Supplier<Map<String, Long>> commitIndexByMember,
      LongConsumer purgeUpToIndex)
      throws IOException {
    this.settings = settings;
    this.isDiskFull = isDiskFull;
    this.files = files;
    this.events = events;
    this.commitIndexByMember = commitIndexByMember;
    this.purgeUpToIndex = purgeUpToIndex;
    this.bytesSinceCompaction = files.bytes();
  }

  /** Records that the entry at this position was applied, and compacts the log if that is due. */
  void onEntryApplied(LogPosition position, int entryBytes) {
    bytesSinceCompaction += entryBytes;
    if (bytesSinceCompaction >= settings.everyBytes()) {
      bytesSinceCompaction = 0;
      compact(position);
    }
  }

  /**
   * Removes the log files that are no longer needed. Does nothing while these files are small, like
   * those that elections leave, because a removal first has to sync the database.
   */
  void compact(LogPosition appliedPosition) {
    try {
      List<SegmentFiles.Segment> segments = files.segments();
      long wanted = lastRemovableIndex(segments, Positions.ratisIndex(appliedPosition));
      if (wanted > lastPurgedIndex && bytesUpTo(segments, wanted) >= settings.segmentBytes() / 2) {
        // Only entries that are durable in the database may be removed. The durable position may
        // be above or below the wanted one, because a full copy may have replaced the database
        // while Ratis still applies older entries.
        long upTo = Math.min(wanted, Positions.ratisIndex(events.makeDurable()) - 1);
        purgeUpToIndex.accept(upTo);
        lastPurgedIndex = upTo;
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static long bytesUpTo(List<SegmentFiles.Segment> segments, long index) {
    return segments.stream()
        .filter(segment -> segment.end().orElse(Long.MAX_VALUE) <= index)
        .mapToLong(SegmentFiles.Segment::bytes)
        .sum();
  }

  /**
   * The Ratis index up to which entries may be removed. One more entry than needed is kept, because
   * a request of a leader begins with the position before its entries.
   */
  private long lastRemovableIndex(List<SegmentFiles.Segment> segments, long appliedIndex) {
    long needed = appliedIndex;
    for (long commit : commitIndexByMember.get().values()) {
      needed = Math.min(needed, commit);
    }
    return Math.min(appliedIndex - 1, Math.max(needed - 1, lastIndexBeyondSizeLimit(segments)));
  }

  /**
   * The index up to which entries are removed even if a member lacks them; negative when there is
   * room.
   */
  private long lastIndexBeyondSizeLimit(List<SegmentFiles.Segment> segments) {
    long limit =
        isDiskFull.getAsBoolean()
            ? Math.min(settings.keptBytes(), SEGMENTS_ON_FULL_DISK * settings.segmentBytes())
            : settings.keptBytes();
    long kept = 0;
    for (int i = segments.size() - 1; i >= 0; i--) {
      SegmentFiles.Segment segment = segments.get(i);
      kept += segment.bytes();
      if (kept > limit && !segment.isOpen()) {
        return segment.end().getAsLong();
      }
    }
    return -1;
  }
}
