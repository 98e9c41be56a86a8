package io.kittenfs.cluster;

import io.kittenfs.model.Key;
import io.kittenfs.model.ListScope;
import io.kittenfs.wire.ListingPage;
import java.io.IOException;
import java.util.Optional;

/** The cluster keys on this node, which it reads without HTTP. Safe for use by many threads. */
public interface OwnSlots {
  /** For a node that owns no slots, such as a master. */
  OwnSlots NONE =
      new OwnSlots() {
        @Override
        public boolean areOf(int worker) {
          return false;
        }

        @Override
        public ListingPage page(
            int group, ListScope scope, Optional<Key> after, int limit, long bytes) {
          throw new IllegalStateException("this node owns no slots");
        }
      };

  /** Whether this node is the worker with this index. */
  boolean areOf(int worker);

  /**
   * Some of the keys of a group, in order.
   *
   * @param group the id of a group of which this node is a member
   * @param after only keys after this one
   * @param limit how many at most
   * @param bytes how many bytes the keys may take
   * @throws io.kittenfs.error.NotLeaderException when another member leads the group
   * @throws io.kittenfs.error.KittenException UNAVAILABLE while its store is closed, or not here
   */
  ListingPage page(int group, ListScope scope, Optional<Key> after, int limit, long bytes)
      throws IOException;
}
