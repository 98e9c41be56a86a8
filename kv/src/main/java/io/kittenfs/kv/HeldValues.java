package io.kittenfs.kv;

import io.kittenfs.keys.ClusterKeys;
import io.kittenfs.keys.KeyListing;
import io.kittenfs.model.Key;
import io.kittenfs.model.ListScope;
import io.kittenfs.wire.ListedKey;
import io.kittenfs.wire.ListingEntry;
import java.io.IOException;
import java.util.Optional;

/** Finds the held values of keys that are asked for in ascending order. Used by one thread. */
final class HeldValues {
  private final KeyListing listing;
  private Optional<ListedKey> next;

  HeldValues(ClusterKeys keys, ListScope scope) {
    listing = keys.list(scope.ofKept(), Optional.empty(), Integer.MAX_VALUE);
    next = listing.next();
  }

  /** Whether a former value is held. Earlier releases do not tell, so theirs may be. */
  static boolean mayBeHeld(ListingEntry former) {
    return former.held() == null || former.held();
  }

  Optional<ListingEntry> of(Key key) throws IOException {
    while (next.isPresent() && next.get().key().compareTo(key) < 0) {
      next = listing.next();
    }
    return next.isPresent() && next.get().key().equals(key)
        ? Optional.of(next.get().entry()).filter(HeldValues::mayBeHeld)
        : Optional.empty();
  }
}
