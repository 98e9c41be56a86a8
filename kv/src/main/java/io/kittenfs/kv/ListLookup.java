package io.kittenfs.kv;

import io.kittenfs.api.ListingEntry;
import io.kittenfs.keys.ClusterKeys;
import io.kittenfs.keys.KeyListing;
import io.kittenfs.model.Key;
import io.kittenfs.model.ListScope;
import io.kittenfs.wire.ListedKey;
import java.io.IOException;
import java.util.Optional;

/** Finds keys in a list, if they are asked for in ascending order. Used by one thread. */
final class ListLookup {
  private final KeyListing listing;
  private Optional<ListedKey> next;

  ListLookup(ClusterKeys keys, ListScope scope) {
    listing = keys.list(scope, Optional.empty(), Integer.MAX_VALUE);
    next = listing.next();
  }

  Optional<ListingEntry> of(Key key) throws IOException {
    while (next.isPresent() && next.get().key().compareTo(key) < 0) {
      next = listing.next();
    }
    return next.isPresent() && next.get().key().equals(key)
        ? Optional.of(next.get().entry())
        : Optional.empty();
  }
}
