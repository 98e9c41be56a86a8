package io.kittenfs.commands.mirror;

import io.kittenfs.commands.selection.Selection;

/**
 * Decides which names a mirror copies, and whether it may delete.
 *
 * @param prefix of the source
 */
record Scope(String prefix, Selection selection, boolean deletes) {
  /** Whether a name is the state of a mirror, or belongs to an S3 upload. */
  boolean isInternal(String name) {
    return name.equals(MirrorState.FILE_NAME)
        || name.equals(MirrorState.FILE_NAME + ".next")
        || Feed.isUploadKey(prefix + name);
  }

  /** Whether a name is neither copied nor deleted. */
  boolean skips(String name) {
    return isInternal(name) || selection.excludes(name);
  }
}
