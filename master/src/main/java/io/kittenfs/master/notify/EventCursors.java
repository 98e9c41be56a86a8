package io.kittenfs.master.notify;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.feed.FeedReader;
import io.kittenfs.http.request.MediaTypes;
import io.kittenfs.keys.ChangeOptions;
import io.kittenfs.keys.ClusterKeys;
import io.kittenfs.keys.GroupFeeds;
import io.kittenfs.keys.PutOptions;
import io.kittenfs.keys.ReadOptions;
import io.kittenfs.keys.ReplayableBody;
import io.kittenfs.keys.Value;
import io.kittenfs.model.InternalKeys;
import io.kittenfs.model.Key;
import io.kittenfs.model.Precondition;
import java.nio.charset.StandardCharsets;
import java.util.Set;

/**
 * Stores how far a webhook has got in the feed of each bucket. They are keys of the cluster, so
 * every master finds them. Thread-safe.
 */
record EventCursors(ClusterKeys keys, GroupFeeds feeds, String target) {
  private static final int MAX_BYTES = 1 << 20;

  /** A cursor, with the ETag of the key that has it, or has an earlier one. */
  record Place(String cursor, String etag) {}

  private Key keyOf(String bucket) {
    return Key.of(InternalKeys.EVENT_CURSORS + bucket + "/" + target);
  }

  /** Starts at this moment. Refuses with UNAVAILABLE unless all groups answer. */
  void begin(String bucket) {
    FeedReader reader = FeedReader.ofObjects(feeds, bucket + "/", "now");
    FeedReader.Page page = reader.next(Set.of());
    if (!reader.hasBegun()) {
      throw new KittenException(
          ErrorCode.UNAVAILABLE,
          page.delayed()
              + " Events begin only while all objects can be read. Nothing was changed; try again.");
    }
    Place unused = put(bucket, page.cursor(), ChangeOptions.NONE);
  }

  /** Refuses with GONE if there is none. */
  Place read(String bucket) {
    try (Value value =
        keys.get(keyOf(bucket), ReadOptions.NONE)
            .orElseThrow(() -> new KittenException(ErrorCode.GONE, "The cursor was deleted."))) {
      return new Place(
          new String(value.read(MAX_BYTES), StandardCharsets.US_ASCII), value.info().etag());
    }
  }

  /** Fails if another master has saved one meanwhile, or the rules have begun anew. */
  Place save(String bucket, Place reached) {
    return put(
        bucket, reached.cursor(), ChangeOptions.NONE.when(Precondition.matching(reached.etag())));
  }

  private Place put(String bucket, String cursor, ChangeOptions options) {
    return new Place(
        cursor,
        keys.put(
                keyOf(bucket),
                PutOptions.ofType(MediaTypes.BYTES).with(options),
                ReplayableBody.of(cursor.getBytes(StandardCharsets.US_ASCII)))
            .etag());
  }

  void remove(String bucket) {
    try {
      keys.delete(keyOf(bucket), ChangeOptions.NONE, true);
    } catch (KittenException e) {
      // Nothing reads it, and a new rule replaces it.
    }
  }
}
