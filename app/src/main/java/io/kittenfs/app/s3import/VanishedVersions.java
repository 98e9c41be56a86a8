package io.kittenfs.app.s3import;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.Display;
import io.kittenfs.commands.foreign.ListedVersion;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Notices a source that is being cleared out before the move has ended. The imported objects may
 * then be the only ones left. Not thread-safe.
 */
final class VanishedVersions {
  static final String FLAG = "--force";

  private final Multiset<String> imported = HashMultiset.create();
  private final Multiset<String> vanished = HashMultiset.create();

  /**
   * Counts the versions of a key that earlier passes have brought.
   *
   * @param hasVersions if false, a replaced object does not count as vanished: that is an ordinary
   *     change, and undo keeps the former content
   */
  void addKey(
      String bucket,
      boolean hasVersions,
      List<ListedVersion> inSource,
      List<BothSides.Stored> here) {
    Set<String> listings =
        hasVersions ? inSource.stream().map(Mark::listingOf).collect(Collectors.toSet()) : Set.of();
    for (BothSides.Stored entry : here) {
      if (entry.isImported()) {
        imported.add(bucket);
        if (hasVersions ? !listings.contains(entry.listing()) : inSource.isEmpty()) {
          vanished.add(bucket);
        }
      }
    }
  }

  /** Fails if a pass would delete more than half of the imported versions of a bucket. */
  void check(String bucket) throws CommandFailure {
    if (2L * vanished.count(bucket) > imported.count(bucket)) {
      throw new CommandFailure(
          "The source's bucket %s no longer has %,d of the %s imported from it. Nothing was written. To delete them here, too, add %s."
              .formatted(
                  bucket,
                  vanished.count(bucket),
                  Display.count(imported.count(bucket), "version"),
                  FLAG));
    }
  }
}
