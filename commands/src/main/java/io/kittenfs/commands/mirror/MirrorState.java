package io.kittenfs.commands.mirror;

import com.google.common.base.Preconditions;
import io.kittenfs.model.InternalKeys;
import io.kittenfs.text.WireName;
import java.time.Instant;
import java.util.List;

/**
 * The progress of a mirror. It is stored in the mirror's target (the copy), so that a target that
 * is lost or replaced takes its state with it.
 *
 * @param cluster the id of the source; empty text before the first page
 * @param failed the names that could not be copied or deleted, and are tried again
 * @param moreFailed how many further keys could not be copied; the copy lacks their names
 * @param excluded the patterns whose keys may have changed before the cursor without being copied
 * @param completeAt the latest time as of which the copy has everything in the source, except what
 *     is excluded; null until the first full copy is complete
 */
record MirrorState(
    String cluster,
    String prefix,
    String cursor,
    Extras extras,
    List<String> failed,
    long moreFailed,
    List<String> excluded,
    List<LastChanges.KeyState> lastChanges,
    Instant completeAt) {
  /** The name of the state's file or key in the copy. */
  static final String FILE_NAME = InternalKeys.MIRROR_STATE_NAME;

  /** Whether the copy has names that the source lacks, and that the feed will not report. */
  enum Extras implements WireName {
    NONE,
    POSSIBLE,

    /** The copy may have such names, and the source may have lost them rather than deleted them. */
    MAYBE_LOST
  }

  /** Refuses a document that is no such state. */
  MirrorState {
    Preconditions.checkArgument(
        cluster != null && prefix != null && cursor != null && extras != null && failed != null);
  }

  static MirrorState initial(String prefix) {
    return new MirrorState(
        "", prefix, Feed.START_CURSOR, Extras.POSSIBLE, List.of(), 0L, List.of(), List.of(), null);
  }
}
