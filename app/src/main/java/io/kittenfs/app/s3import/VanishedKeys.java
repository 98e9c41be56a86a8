package io.kittenfs.app.s3import;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.Display;

/**
 * Notices a source that is being cleared out before the move has ended. The imported objects may
 * then be the only ones left. Not thread-safe.
 */
final class VanishedKeys {
  static final String FLAG = "--force";

  private final Multiset<String> imported = HashMultiset.create();
  private final Multiset<String> vanished = HashMultiset.create();

  /** Counts a key that an earlier pass has brought. */
  void addImportedKey(String bucket, boolean isInSource) {
    imported.add(bucket);
    vanished.add(bucket, isInSource ? 0 : 1);
  }

  /** Fails if a pass would delete more than half of the imported keys of a bucket. */
  void check(String bucket) throws CommandFailure {
    if (2L * vanished.count(bucket) > imported.count(bucket)) {
      throw new CommandFailure(
          "The source's bucket %s no longer has %,d of the %s imported from it. Nothing was written. To delete them here, too, add %s."
              .formatted(
                  bucket,
                  vanished.count(bucket),
                  Display.count(imported.count(bucket), "object"),
                  FLAG));
    }
  }
}
