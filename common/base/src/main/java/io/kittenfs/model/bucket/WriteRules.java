package io.kittenfs.model.bucket;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.google.common.collect.Sets;
import io.kittenfs.model.event.EventFilter;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The settings of buckets that each write must obey. A node's view of the cluster may be out of
 * date, so every store has these rules in its log. Immutable.
 *
 * @param version rises with each change of the rules; 0 if there never were any
 * @param quotas by bucket
 * @param versioning by bucket, unless it is off
 * @param locks by bucket, unless object lock is off; these buckets have versions
 * @param events by bucket, if it has any; left out of the JSON otherwise
 */
public record WriteRules(
    long version,
    SortedMap<String, Quota> quotas,
    SortedMap<String, Versioning> versioning,
    SortedMap<String, LockRule> locks,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
        SortedMap<String, List<EventFilter>> events) {
  /** Copies the maps. */
  public WriteRules {
    quotas = Collections.unmodifiableSortedMap(new TreeMap<>(quotas));
    versioning = Collections.unmodifiableSortedMap(new TreeMap<>(versioning));
    locks = Collections.unmodifiableSortedMap(new TreeMap<>(locks));
    events = Collections.unmodifiableSortedMap(new TreeMap<>(events));
  }

  /** Rules without events. */
  public WriteRules(
      long version,
      SortedMap<String, Quota> quotas,
      SortedMap<String, Versioning> versioning,
      SortedMap<String, LockRule> locks) {
    this(version, quotas, versioning, locks, new TreeMap<>());
  }

  /** Rules without locks and events. */
  public WriteRules(
      long version, SortedMap<String, Quota> quotas, SortedMap<String, Versioning> versioning) {
    this(version, quotas, versioning, new TreeMap<>());
  }

  /** Rules with only quotas. */
  public WriteRules(long version, SortedMap<String, Quota> quotas) {
    this(version, quotas, new TreeMap<>());
  }

  /** A copy with other filters for events, under another version. */
  public WriteRules withEvents(long newVersion, SortedMap<String, List<EventFilter>> filters) {
    return new WriteRules(newVersion, quotas, versioning, locks, filters);
  }

  /** The names of the buckets that have a quota or versions. */
  public SortedSet<String> buckets() {
    return new TreeSet<>(Sets.union(quotas.keySet(), versioning.keySet()));
  }
}
