package io.kittenfs.cluster;

import io.kittenfs.model.Key;
import io.kittenfs.wire.ListingPage;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Where the pages of a list over all groups come from. Used by one thread. */
interface PageSource {
  /** The ids of the groups that may own slots, as far as is known now. */
  Set<Integer> groups();

  /** The name of a group in messages, such as the address of its worker. */
  String name(int group);

  /**
   * Asks the leader of a group for its keys after a key. Failures complete the future.
   *
   * @param maxKeys the most keys that the caller needs
   */
  CompletableFuture<ListingPage> page(int group, Optional<Key> after, int maxKeys);

  /** The slot that a listed key belongs to. */
  default int slotOf(Key listed) {
    return listed.slot();
  }

  /** Whether the list may leave out groups that do not answer. */
  default boolean isPartial() {
    return false;
  }

  /** Refreshes the map. Called when the pages do not cover every slot. */
  void refresh();
}
