package io.kittenfs.wire.feed;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.google.common.base.Preconditions;
import java.time.Instant;
import java.util.Map;

/**
 * Asks the leader of a group for changes: the body of {@code POST /local/changes}.
 *
 * @param durable whether the slots should store records of deleted keys from now on; if not, the
 *     cursor is valid only while the store still has the changes in memory
 * @param limit roughly how many changes are wanted
 * @param objects whether the page has {@link ObjectChange}s, and so no new tags or times to live
 * @param closedUntil by bucket, the time up to which the consumer must not learn of deletions
 */
public record FeedRequest(
    String prefix,
    FeedCursor cursor,
    boolean durable,
    int limit,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY)
        boolean objects,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
        Map<String, Instant> closedUntil) {
  /** Checks that nothing is missing. */
  public FeedRequest {
    Preconditions.checkArgument(prefix != null && cursor != null && limit > 0);
  }
}
