package io.kittenfs.cluster.local;

import io.kittenfs.http.NonBlockingChannel;
import io.kittenfs.http.request.ByteRange;
import io.kittenfs.keys.KeyOperations;
import io.kittenfs.keys.PutOptions;
import io.kittenfs.keys.ReplayableBody;
import io.kittenfs.keys.ValueInfo;
import io.kittenfs.model.Key;
import io.kittenfs.model.ListScope;
import io.kittenfs.model.ValueSource;
import io.kittenfs.wire.GapsPage;
import io.kittenfs.wire.KeyReplica;
import io.kittenfs.wire.ListingPage;
import io.kittenfs.wire.UsagePage;
import io.kittenfs.wire.feed.ChangeHints;
import io.kittenfs.wire.feed.EventPage;
import io.kittenfs.wire.feed.EventRequest;
import io.kittenfs.wire.feed.FeedPage;
import io.kittenfs.wire.feed.FeedRequest;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;

/**
 * A worker in this process, whose cluster keys are used without HTTP. Safe for use by many threads.
 */
public interface LocalWorker {
  /** Whether this worker has the given index. */
  boolean hasIndex(int worker);

  /** Whether this worker leads the group that owns a slot, as far as it knows without waiting. */
  boolean answersFor(int slot);

  /** Whether this worker has found that another worker does not answer. Does not wait. */
  default boolean knowsUnreachable(int worker) {
    return false;
  }

  /**
   * The operations on the keys of a slot in this worker's store. They throw as a {@code
   * ClusterClient.LocalHandler} does.
   */
  KeyOperations keys(int slot);

  /**
   * Some of the keys of a group, in order.
   *
   * @param group the id of a group of which this worker is a member
   * @param after only keys after this one
   * @param limit how many at most
   * @param maxBytes how many bytes the keys may take
   * @throws io.kittenfs.error.NotLeaderException when another member leads the group
   * @throws io.kittenfs.error.KittenException UNAVAILABLE while its store is closed, or not here
   */
  ListingPage page(int group, ListScope scope, Optional<Key> after, int limit, long maxBytes)
      throws IOException;

  /**
   * The usage of the buckets in a group, starting at a bucket name. Throws as {@link #page} does.
   */
  UsagePage usage(int group, String firstBucket, int limit) throws IOException;

  /**
   * Returns the gaps in one group's history of the keys with a prefix, that is, where past values
   * are no longer known. Throws as {@link #page} does.
   */
  GapsPage gaps(int group, String prefix) throws IOException;

  /** The next changes of a group. Throws as {@link #page} does. */
  FeedPage changes(int group, FeedRequest request) throws IOException;

  /**
   * Removes the finished events of a group, and reads those that still wait. Throws as {@link
   * #page} does.
   */
  EventPage events(int group, EventRequest request) throws IOException;

  /**
   * The keys of a group that have changed after an index of its log, as soon as there are any.
   * Throws as {@link #page} does.
   */
  CompletableFuture<ChangeHints> hints(int group, long afterLogIndex) throws IOException;

  /**
   * Describes a key as one copy stores it.
   *
   * @param group the id of a replicated group whose copy on the worker is read, whether or not it
   *     leads; empty for the copy that answers for the key, which throws as {@link #keys} do
   */
  KeyReplica explain(Key key, OptionalInt group) throws IOException;

  /** Whether this worker is a member of the group that owns a slot. Does not wait. */
  default boolean hasCopyOf(int slot) {
    return false;
  }

  /**
   * Lets this worker's copy of the key's group keep a large body while it is forwarded to the
   * leader. The caller closes the result, which is empty if the copy keeps nothing.
   */
  default Optional<RelayedBody> relay(Key key, PutOptions options, ReplayableBody body) {
    return Optional.empty();
  }

  /**
   * Opens the source of a copy operation if this worker has its bytes on disk. The caller closes
   * the stream.
   */
  default Optional<InputStream> open(ValueSource.Copied source) {
    return Optional.empty();
  }

  /**
   * Opens a part of a large value from this worker's copy or, if it has no copy, from its cache.
   * May wait for the disk.
   *
   * @param version the metadata of the value, which the owner has just returned
   * @return completes empty if the bytes must come from the owner. The channel fails with an
   *     IOException if the owner can send the rest
   */
  default CompletableFuture<Optional<NonBlockingChannel>> openBytes(
      Key key, ValueInfo version, ByteRange.Part part) {
    return CompletableFuture.completedFuture(Optional.empty());
  }
}
