package io.kittenfs.api.internal;

import io.kittenfs.api.ListingEntry;
import java.util.List;

/**
 * A page of a list.
 *
 * @param prefixes the folders in a list of one level
 * @param next where the next page begins; null on the last one
 */
public record KeyPage(List<ListingEntry> keys, List<String> prefixes, String next) {
  public KeyPage {
    keys = List.copyOf(keys);
    prefixes = prefixes == null ? List.of() : List.copyOf(prefixes);
  }
}
