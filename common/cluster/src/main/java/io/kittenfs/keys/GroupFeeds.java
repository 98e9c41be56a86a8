package io.kittenfs.keys;

import io.kittenfs.model.Key;
import io.kittenfs.wire.feed.ChangeHints;
import io.kittenfs.wire.feed.EventPage;
import io.kittenfs.wire.feed.EventRequest;
import io.kittenfs.wire.feed.FeedPage;
import io.kittenfs.wire.feed.FeedRequest;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** Reads the change feeds and the webhook events of the groups of a cluster. Thread-safe. */
public interface GroupFeeds {
  /** The groups that own slots, as far as is known. */
  Set<Integer> groups();

  /** The group that owns a key, as far as is known. */
  int groupOf(Key key);

  /** The id of the cluster, if it is known. */
  Optional<UUID> cluster();

  /** Refreshes this node's map of the cluster. Called when no group has answered for some slots. */
  void refresh();

  /**
   * The next changes of the slots of a group. Throws a KittenException if the group does not
   * answer.
   */
  FeedPage page(int group, FeedRequest request);

  /**
   * Removes the finished events of a group, and reads those that still wait. Throws a
   * KittenException if the group does not answer.
   */
  EventPage events(int group, EventRequest request);

  /**
   * Waits briefly for a command after this index of a group's log, and returns the changed keys.
   * With a negative index it returns at once. Throws a KittenException if the group does not
   * answer.
   */
  ChangeHints hints(int group, long afterLogIndex);
}
