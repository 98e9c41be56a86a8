package io.kittenfs.raft.ratis;

import com.google.common.collect.Lists;
import io.kittenfs.raft.ratis.SegmentFiles.Segment;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Repeats the cuts, renames and deletions of log files that a power loss has undone. Ratis does not
 * sync the directory of a log, and a file system such as Btrfs can keep a later change but lose an
 * earlier one. Files that fit together in no certain way stay as they are, and {@link TornTail}
 * refuses them.
 */
final class LostDirectoryChanges {
  private final SegmentFiles files;

  /** A file, with the term and the Ratis index of its last valid entry. */
  private record Contents(Segment segment, long term, long lastIndex) {}

  LostDirectoryChanges(SegmentFiles files) {
    this.files = files;
  }

  /**
   * Removes entries that a later term has replaced, closes each open file that the next file
   * continues, and removes the files before a gap if the database has all entries up to the end of
   * that gap.
   *
   * @param syncDatabase makes the database durable, and returns the Ratis index of its last entry
   */
  void repeat(LongSupplier syncDatabase) throws IOException {
    repeatTruncations(syncDatabase);
    repeatRollsAndPurges(syncDatabase);
  }

  /**
   * Terms never fall within a log, so an entry was replaced if a file of a later term begins at or
   * before its index. {@link DurableTruncations} prevents such files, but a log that was cut
   * without it can have them.
   */
  private void repeatTruncations(LongSupplier syncDatabase) throws IOException {
    List<Contents> all = new ArrayList<>();
    for (Segment segment : files.segments()) {
      SegmentScan scan = new SegmentScan(segment);
      all.add(new Contents(segment, scan.term(), scan.nextIndex() - 1));
    }
    for (Contents file : Lists.reverse(all)) {
      Segment segment = file.segment();
      long limit =
          all.stream()
              .filter(other -> other.term() > file.term())
              .mapToLong(other -> other.segment().start())
              .min()
              .orElse(Long.MAX_VALUE);
      if (file.term() == 0 || Math.max(file.lastIndex(), segment.end().orElse(-1)) < limit) {
        continue;
      }
      if (segment.start() >= limit) {
        files.remove(List.of(segment));
      } else if (limit - 1 <= syncDatabase.getAsLong()) {
        // The true successor may have been purged, and a cut would then keep replaced entries.
        files.remove(files.segments().stream().filter(it -> it.start() < limit).toList());
        return;
      } else {
        files.cutBefore(segment, limit);
      }
    }
  }

  private void repeatRollsAndPurges(LongSupplier syncDatabase) throws IOException {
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
