package io.kittenfs.legacy;

import com.google.common.collect.Maps;
import io.kittenfs.model.bucket.BucketSettings;
import io.kittenfs.model.bucket.ClusterSettings;
import io.kittenfs.model.bucket.LifecycleRule;
import io.kittenfs.model.bucket.PublicPrefixes;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The settings of all buckets, in the three parts that registries, views and backups hold. The
 * first releases knew only the first two.
 *
 * @param expiries the lifecycle rules that delete keys after some days
 * @param rest all other settings, by bucket. It has all lifecycle rules of a bucket, or none if
 *     {@code expiries} describes them fully
 */
public record SplitSettings(
    PublicPrefixes open, List<LifecycleRule> expiries, Map<String, BucketSettings> rest) {
  public static SplitSettings of(ClusterSettings settings) {
    Map<String, BucketSettings> rest =
        new TreeMap<>(Maps.transformValues(settings.buckets(), SplitSettings::restOf));
    rest.values().removeIf(BucketSettings.NONE::equals);
    return new SplitSettings(
        settings.publicPrefixes(),
        settings.allLifecycleRules().stream().filter(rule -> rule.days() > 0).toList(),
        rest);
  }

  private static BucketSettings restOf(BucketSettings bucket) {
    List<LifecycleRule> rules = bucket.lifecycleRules();
    return bucket.with(
        PublicPrefixes.NONE,
        rules.stream().allMatch(SplitSettings::onlyDeletes) ? List.of() : rules);
  }

  private static boolean onlyDeletes(LifecycleRule rule) {
    return rule.noncurrentDays() == 0
        && rule.abortUploadsAfterDays() == 0
        && !rule.expiredMarkers()
        && rule.refinement() == null
        && !Misread.rule(rule);
  }

  /** The whole settings of each bucket, by name. */
  public NavigableMap<String, BucketSettings> joined() {
    Stream<LifecycleRule> plain =
        expiries.stream()
            .filter(rule ->
                rest.getOrDefault(ClusterSettings.firstSegment(rule.prefix()), BucketSettings.NONE)
                    .lifecycleRules()
                    .isEmpty());
    Stream<LifecycleRule> others =
        rest.values().stream().flatMap(it -> it.lifecycleRules().stream());
    return ClusterSettings.byBucket(open, Stream.concat(plain, others).toList(), rest);
  }
}
