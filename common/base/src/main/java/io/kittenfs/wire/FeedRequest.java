package io.kittenfs.wire;

import com.google.common.base.Preconditions;

/**
 * Asks the leader of a group for changes: the body of {@code POST /local/changes}.
 *
 * @param durable whether slots keep marks from now on; if not, the cursor holds only as far as
 *     their memory reaches
 * @param limit roughly how many changes are wanted
 */
public record FeedRequest(String prefix, FeedCursor cursor, boolean durable, int limit) {
  /** Checks that nothing is missing. */
  public FeedRequest {
    Preconditions.checkArgument(prefix != null && cursor != null && limit > 0);
  }
}
