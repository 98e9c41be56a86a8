package io.kittenfs.store;

import io.kittenfs.model.Key;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.SlotRange;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * One page of keys in order.
 *
 * @param entries the keys of this page
 * @param held those of them whose listed value is held
 * @param unread the keys of this page instead, if it was salvaged; some may have expired
 * @param prefixes the beginnings that stand for further keys, see {@link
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
