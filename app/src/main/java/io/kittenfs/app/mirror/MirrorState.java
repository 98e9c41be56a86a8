package io.kittenfs.app.mirror;

import com.google.common.base.Preconditions;
import io.kittenfs.model.InternalKeys;
import io.kittenfs.model.WireName;
import java.time.Instant;
import java.util.List;

/**
 * How far a mirror is. It is kept in the copy, so that it is lost with it.
 *
 * @param cluster the id of the source; empty text before the first page
 * @param failed the names that could not be copied or deleted, and are tried again
 * @param completeAt the copy has all that the source had then, but for those; null before the first
 *     time
 */
record MirrorState(
    String cluster,
    String prefix,
    String cursor,
    Extras extras,
    List<String> failed,
    Instant completeAt) {
  /** Its name in the copy. */
  static final String NAME = InternalKeys.MIRROR_STATE;

  /** Whether the copy has names that the source lacks, and that the feed will not report. */
  enum Extras implements WireName {
    NONE,
    POSSIBLE,

    /** If there are any, the source may have lost them. */
    MAYBE_LOST
  }

  MirrorState {
    Preconditions.checkArgument(
        cluster != null && prefix != null && cursor != null && extras != null && failed != null);
  }

  static MirrorState first(String prefix) {
    return new MirrorState("", prefix, Feed.START, Extras.POSSIBLE, List.of(), null);
  }

  /** After the source has refused the cursor. */
  MirrorState startingOver() {
    return new MirrorState(cluster, prefix, Feed.START, Extras.MAYBE_LOST, List.of(), completeAt);
  }
}
