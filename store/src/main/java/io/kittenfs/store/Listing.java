package io.kittenfs.store;

import io.kittenfs.model.Key;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.cluster.SlotRange;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * One page of keys in order.
 *
 * @param entries the keys of this page
 * @param held the keys of this page whose listed value is held
 * @param unread takes the place of the entries if their records are damaged and the scope allows
 *     salvage; some of these keys may have expired
 * @param prefixes the common prefixes that stand for further keys, see {@link
 *     io.kittenfs.model.ListScope}, in order; empty without a delimiter
 * @param next the key to pass as {@code after} for the next page; empty on the last page
 * @param slots the slots that the store owned when the page was read, in order. The page is
 *     complete for these slots and has no keys of others
 */
public record Listing(
    List<Metadata> entries,
    Set<Key> held,
    List<Key> unread,
    List<Key> prefixes,
    Optional<Key> next,
    List<SlotRange> slots) {
  /** Copies the lists. */
  public Listing {
    entries = List.copyOf(entries);
    held = Set.copyOf(held);
    unread = List.copyOf(unread);
    prefixes = List.copyOf(prefixes);
    slots = List.copyOf(slots);
  }
}
