package io.kittenfs.model.bucket;

import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Maps;
import com.google.common.collect.Multimaps;
import io.kittenfs.access.Credential;
import io.kittenfs.access.FormerOwners;
import io.kittenfs.access.UserGroup;
import io.kittenfs.model.BucketName;
import io.kittenfs.model.event.EventRule;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.*;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The settings of all buckets, and the policies and groups of users. Immutable.
 *
 * @param version rises with each change; also a time in milliseconds, so that it still rises after
 *     a master has lost its disk
 * @param writeVersion the version of the last change of the {@link WriteRules}; 0 if there was none
 * @param buckets the settings of each bucket that has any, by the first segment of their keys
 * @param deletions the recently deleted buckets whose objects may still be kept for undo, by name
 * @param policies the documents of the policies for users, by name
 * @param groups the groups of users, by name
 */
@RecordBuilder
public record ClusterSettings(
    long version,
    long writeVersion,
    NavigableMap<String, BucketSettings> buckets,
    SettingChanges changes,
    Map<String, BucketDeletion> deletions,
    Map<String, String> policies,
    Map<String, UserGroup> groups)
    implements ClusterSettingsBuilder.With {
  /** The settings of a new cluster. */
  public static final ClusterSettings NONE =
      new ClusterSettings(
          0, 0, ImmutableSortedMap.of(), SettingChanges.NONE, Map.of(), Map.of(), Map.of());

  /**
   * Extra time for which a deletion is remembered, because the stores need some time to remove the
   * kept objects.
   */
  private static final Duration EXTRA_TIME_TO_REMEMBER_DELETION = Duration.ofHours(1);

  /**
   * The maximum number of former owners that are recorded for all deleted buckets together. That
   * many take about 100 kB.
   */
  private static final int MAX_FORMER_OWNERS = 5_000;

  /**
   * When a bucket was deleted, and when the last of its objects is gone.
   *
   * @param owners who may use its history until then, beside admins
   */
  public record BucketDeletion(Instant time, Instant keptUntil, FormerOwners owners) {
    /** Treats null as no owners. */
    public BucketDeletion {
      owners = Objects.requireNonNullElse(owners, FormerOwners.NONE);
    }

    /**
     * Merges the deletions of two buckets with the same name, because undo cannot tell their
     * objects apart.
     */
    BucketDeletion and(BucketDeletion later) {
      return new BucketDeletion(
          later.time,
          Comparators.max(keptUntil, later.keptUntil),
          owners.intersection(later.owners));
    }
  }

  /** Copies the map. */
  public ClusterSettings {
    buckets =
        ImmutableSortedMap.copyOf(
            Maps.filterValues(buckets, it -> !it.equals(BucketSettings.NONE)));
    deletions = ImmutableSortedMap.copyOf(deletions);
    policies = ImmutableSortedMap.copyOf(policies);
    groups = ImmutableSortedMap.copyOf(groups);
  }

  /** All lifecycle rules. */
  public List<LifecycleRule> allLifecycleRules() {
    return buckets.values().stream().flatMap(it -> it.lifecycleRules().stream()).toList();
  }

  /**
   * Builds the settings of each bucket from the given public folders and lifecycle rules, and takes
   * all further settings from {@code otherSettings}.
   */
  public static NavigableMap<String, BucketSettings> byBucket(
      PublicPrefixes publicFolders,
      List<LifecycleRule> expiries,
      Map<String, BucketSettings> otherSettings) {
    Set<String> opened =
        publicFolders.all().map(ClusterSettings::firstSegment).collect(Collectors.toSet());
    IdentityHashMap<List<String>, ListMultimap<String, String>> indexed = new IdentityHashMap<>();
    ListMultimap<String, LifecycleRule> rules =
        Multimaps.index(expiries, rule -> firstSegment(rule.prefix()));
    NavigableMap<String, BucketSettings> all = new TreeMap<>();
    Stream.of(opened, rules.keySet(), otherSettings.keySet())
        .flatMap(Set::stream)
        .distinct()
        .forEach(name ->
            all.put(
                name,
                otherSettings
                    .getOrDefault(name, BucketSettings.NONE)
                    .with(
                        PublicPrefixes.buildEachList(kind ->
                            indexed
                                .computeIfAbsent(
                                    kind.apply(publicFolders),
                                    prefixes ->
                                        Multimaps.index(prefixes, ClusterSettings::firstSegment))
                                .get(name)),
                        rules.get(name))));
    return all;
  }

  /** The name of the bucket in a key or a prefix; empty text for none. */
  public static String firstSegment(String prefix) {
    return prefix.substring(0, Math.max(0, prefix.indexOf('/')));
  }

  /** The settings that apply to a key, or to a prefix. */
  public BucketSettings of(String keyOrPrefix) {
    return buckets.isEmpty() || keyOrPrefix.indexOf('/') < 0
        ? BucketSettings.NONE
        : ofBucket(firstSegment(keyOrPrefix));
  }

  /** The settings of the bucket with this name. */
  public BucketSettings ofBucket(String name) {
    return buckets.getOrDefault(name, BucketSettings.NONE);
  }

  /** All public folders. Scans all buckets; requests for keys use {@link #of}. */
  public PublicPrefixes publicPrefixes() {
    return PublicPrefixes.buildEachList(kind ->
        buckets.values().stream().flatMap(it -> kind.apply(it.publicPrefixes()).stream()).toList());
  }

  /** What each write must obey. */
  public WriteRules writeRules() {
    return new WriteRules(
        writeVersion,
        Maps.filterValues(
            Maps.transformValues(buckets, BucketSettings::quota), it -> !it.equals(Quota.NONE)),
        Maps.filterValues(
            Maps.transformValues(buckets, BucketSettings::versioning), it -> it != Versioning.OFF),
        Maps.filterValues(Maps.transformValues(buckets, BucketSettings::lock), LockRule::enabled),
        Maps.transformValues(
            Maps.filterValues(buckets, it -> !it.events().isEmpty()),
            it -> it.events().stream().map(EventRule::filter).toList()));
  }

  /** The {@link #writeRules} as stores get them. */
  public WriteRules writeRulesForStores() {
    WriteRules all = writeRules();
    return all.withEvents(writeRulesVersionForStores(), all.events());
  }

  /**
   * The version of the rules that {@link #writeRulesForStores} returns; 0 if there never were any.
   * It is one above {@link #writeVersion}, because a store may hold the rules under that version
   * without their event filters.
   */
  public long writeRulesVersionForStores() {
    return writeVersion > 0 || haveEvents() ? writeVersion + 1 : 0;
  }

  /** Whether any bucket has a rule for events. */
  public boolean haveEvents() {
    return buckets.values().stream().anyMatch(it -> !it.events().isEmpty());
  }

  /** Whether any bucket has object lock. */
  public boolean haveLocks() {
    return buckets.values().stream().anyMatch(it -> it.lock().enabled());
  }

  /** The rules after a change in a store without tokens. */
  public ClusterSettings with(SettingsChange change, Instant now, Duration undoPeriod) {
    return with(change, now, undoPeriod, Stream::empty);
  }

  /**
   * The rules after a change; this instance if nothing changes.
   *
   * @param undoPeriod for how long undo keeps objects
   * @param tokens supplies all valid tokens with their effective grants, from which {@link
   *     FormerOwners#of} finds the owners of a deleted bucket
   */
  public ClusterSettings with(
      SettingsChange change,
      Instant now,
      Duration undoPeriod,
      Supplier<Stream<Credential>> tokens) {
    String scope = change.scope();
    String bucket =
        change.needsBucket() ? BucketName.require(firstSegment(scope)) : firstSegment(scope);
    NavigableMap<String, BucketSettings> next = new TreeMap<>(buckets);
    if (scope.contains("/")) {
      next.put(bucket, change.appliedTo(bucket, ofBucket(bucket)));
    } else {
      next.replaceAll((name, old) -> name.startsWith(scope) ? change.appliedTo(name, old) : old);
    }
    Map<String, BucketDeletion> recent =
        new TreeMap<>(Maps.filterValues(deletions, it -> it.keptUntil().isAfter(now)));
    if (change.leavesHistory()) {
      FormerOwners owners =
          change.bucketEnd().equals(Optional.of(SettingsChange.BucketEnd.VANISHED))
              ? Optional.ofNullable(recent.get(bucket))
                  .map(BucketDeletion::owners)
                  .orElse(FormerOwners.NONE)
              : FormerOwners.of(bucket, tokens.get());
      int others = recent.values().stream().mapToInt(it -> it.owners().digests().size()).sum();
      boolean hasRoom =
          recent.containsKey(bucket) || others + owners.digests().size() <= MAX_FORMER_OWNERS;
      recent.merge(
          bucket,
          new BucketDeletion(
              now,
              now.plus(undoPeriod).plus(EXTRA_TIME_TO_REMEMBER_DELETION),
              hasRoom ? owners : FormerOwners.NONE),
          BucketDeletion::and);
    }
    ClusterSettings after = with(next, recent, now);
    // A new version makes all nodes forget that the bucket had a marker.
    return change.bucketEnd().isPresent() ? after.withVersion(nextVersion(now)) : after;
  }

  /** The next version with these settings; this instance if they are unchanged. */
  public ClusterSettings with(NavigableMap<String, BucketSettings> newBuckets, Instant now) {
    return with(newBuckets, deletions, now);
  }

  private ClusterSettings with(
      NavigableMap<String, BucketSettings> newBuckets,
      Map<String, BucketDeletion> newDeletions,
      Instant now) {
    long next = nextVersion(now);
    ClusterSettings after =
        with().version(next).buckets(newBuckets).deletions(newDeletions).build();
    if (after.buckets.equals(buckets) && newDeletions.equals(deletions)) {
      return this;
    }
    return after
        .with()
        .writeVersion(after.writeRules().equals(writeRules()) ? writeVersion : next)
        .changes(changes.with(this, after, now))
        .build();
  }

  private long nextVersion(Instant now) {
    // Rises by at least two, because writeRulesVersionForStores may add one.
    return Math.max(version + 2, now.toEpochMilli());
  }

  /** The next version with these policies; this instance if they are unchanged. */
  public ClusterSettings withPolicies(Map<String, String> newPolicies, Instant now) {
    return newPolicies.equals(policies)
        ? this
        : with().version(Math.max(version + 1, now.toEpochMilli())).policies(newPolicies).build();
  }

  /** The next version with these groups; this instance if they are unchanged. */
  public ClusterSettings withGroups(Map<String, UserGroup> newGroups, Instant now) {
    return newGroups.equals(groups)
        ? this
        : with().version(Math.max(version + 1, now.toEpochMilli())).groups(newGroups).build();
  }
}
