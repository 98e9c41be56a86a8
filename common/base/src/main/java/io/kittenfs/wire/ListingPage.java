package io.kittenfs.wire;

import io.kittenfs.model.cluster.SlotRange;
import java.util.List;

/**
 * A page of one worker's keys, in order: the response to {@code GET
 * /local/kv?prefix=&delimiter=&after=&limit=}.
 *
 * @param entries all keys of the worker from the requested place up to {@code next}, or to the end
 * @param next the key to pass as {@code after} for the next page; null on the last page
 * @param slots the slots that the worker owned when it read the page
 */
public record ListingPage(List<ListedKey> entries, String next, List<SlotRange> slots) {
  /** Copies the lists. */
  public ListingPage {
    entries = List.copyOf(entries);
    slots = List.copyOf(slots);
  }
}
