package io.kittenfs.model;

import com.google.common.collect.Sets;
import java.util.Collections;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The settings of buckets that each write must obey. A view may be late, so every store has them in
 * its log. Immutable.
 *
 * @param version rises with each change of them; 0 if there never were any
 * @param quotas by bucket
 * @param versioning by bucket, unless it is off
 * @param locks likewise; these buckets have versions
 */
public record WriteRules(
    long version,
    SortedMap<String, Quota> quotas,
    SortedMap<String, Versioning> versioning,
    SortedMap<String, LockRule> locks) {
  /** Copies the maps. */
  public WriteRules {
    quotas = Collections.unmodifiableSortedMap(new TreeMap<>(quotas));
    versioning = Collections.unmodifiableSortedMap(new TreeMap<>(versioning));
    locks = Collections.unmodifiableSortedMap(new TreeMap<>(locks));
  }

  /** Without locks. */
  public WriteRules(
      long version, SortedMap<String, Quota> quotas, SortedMap<String, Versioning> versioning) {
    this(version, quotas, versioning, new TreeMap<>());
  }

  /** Only quotas. */
  public WriteRules(long version, SortedMap<String, Quota> quotas) {
    this(version, quotas, new TreeMap<>());
  }

  /** The names of the buckets that have any rule. */
  public SortedSet<String> buckets() {
    return new TreeSet<>(Sets.union(quotas.keySet(), versioning.keySet()));
  }
}
