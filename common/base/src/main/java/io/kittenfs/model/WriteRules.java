package io.kittenfs.model;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The settings of buckets that each write must obey. A view may be late, so every store has them in
 * its log. Immutable.
 *
 * @param version rises with each change of them; 0 if there never were any
 * @param quotas by bucket
 */
public record WriteRules(long version, SortedMap<String, Quota> quotas) {
  /** Copies the map. */
  public WriteRules {
    quotas = Collections.unmodifiableSortedMap(new TreeMap<>(quotas));
  }
}
