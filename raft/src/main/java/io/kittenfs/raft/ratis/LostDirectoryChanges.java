package io.kittenfs.raft.ratis;

import io.kittenfs.raft.ratis.SegmentFiles.Segment;
import java.io.IOException;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Repeats the renames and deletions of log files that a power loss has undone. Ratis does not sync
 * the directory of a log, and a file system such as Btrfs can keep a later change but lose an
 * earlier one. Files that fit together in no certain way stay as they are, and {@link TornTail}
 * refuses them.
 */
final class LostDirectoryChanges {
  private final SegmentFiles files;

  LostDirectoryChanges(SegmentFiles files) {
    this.files = files;
  }

  /**
   * Closes each open file that the next file continues, and removes the files before a gap if the
   * database has all entries up to the end of that gap.
   *
   * @param syncDatabase makes the database durable, and returns the Ratis index of its last entry
   */
  void repeat(LongSupplier syncDatabase) throws IOException {
    List<Segment> segments = files.segments();
    for (int i = segments.size() - 1; i > 0; i--) {
      Segment previous = segments.get(i - 1);
      long end = lastIndexOf(previous);
      long expectedEnd = segments.get(i).start() - 1;
      if (end < expectedEnd && expectedEnd <= syncDatabase.getAsLong()) {
        files.remove(segments.subList(0, i));
        return;
      }
      if (previous.isOpen() && end == expectedEnd && end >= previous.start()) {
        files.markClosed(previous, end);
      }
    }
  }

  private static long lastIndexOf(Segment segment) throws IOException {
    return segment.isOpen() ? new SegmentScan(segment).nextIndex() - 1 : segment.end().getAsLong();
  }
}
