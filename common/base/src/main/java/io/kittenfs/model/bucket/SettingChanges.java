package io.kittenfs.model.bucket;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;

/**
 * When each setting of each bucket was last changed, so that an operator who recovers from a stolen
 * token can see which settings were touched. Immutable.
 *
 * @param times by bucket and by the name of the setting
 */
public record SettingChanges(@JsonValue Map<String, Map<String, Instant>> times) {
  /** For a cluster in which no setting has changed. */
  public static final SettingChanges NONE = new SettingChanges(Map.of());

  /**
   * The maximum number of buckets whose change times are remembered although the bucket no longer
   * has any setting.
   */
  private static final int MAX_BUCKETS_WITHOUT_SETTINGS = 100;

  /** Copies the maps. */
  @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
  public SettingChanges {
    times = ImmutableSortedMap.copyOf(Maps.transformValues(times, ImmutableSortedMap::copyOf));
  }

  /** The times of one bucket. */
  public Map<String, Instant> changeTimesOf(String bucket) {
    return times.getOrDefault(bucket, Map.of());
  }

  /** Adds the differences between two states of all buckets. */
  SettingChanges with(ClusterSettings before, ClusterSettings after, Instant now) {
    Map<String, Map<String, Instant>> next = new TreeMap<>(times);
    for (String bucket : Sets.union(before.buckets().keySet(), after.buckets().keySet())) {
      if (!before.ofBucket(bucket).equals(after.ofBucket(bucket))) {
        Map<String, Instant> changed = new TreeMap<>(changeTimesOf(bucket));
        before
            .ofBucket(bucket)
            .differences(after.ofBucket(bucket))
            .forEach(name -> changed.put(name, now.truncatedTo(ChronoUnit.MILLIS)));
        next.put(bucket, changed);
      }
    }
    next.values().removeIf(Map::isEmpty);
    Sets.difference(next.keySet(), after.buckets().keySet()).stream()
        .sorted(
            Comparator.comparing((String bucket) -> Collections.max(next.get(bucket).values()))
                .reversed())
        .skip(MAX_BUCKETS_WITHOUT_SETTINGS)
        .toList()
        .forEach(next::remove);
    return new SettingChanges(next);
  }
}
