package io.kittenfs.model;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonValue;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Maps;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/**
 * All settings of one bucket. A folder at the top whose name no bucket can have may have the first
 * two, too. Immutable; null stands for none of a kind.
 *
 * @param open its public folders
 * @param expiries its lifecycle rules
 * @param cors without any, pages of all sites may send what is signed or public
 * @param restoredGaps those of the history that a restore has brought, from before the cluster
 *     began; empty without such a history
 */
public record BucketSettings(
    PublicPrefixes open,
    List<PrefixRules.Expiry> expiries,
    Quota quota,
    List<CorsRule> cors,
    Map<String, String> tags,
    Versioning versioning,
    LockRule lock,
    List<Gap> restoredGaps,
    PublicAccessBlock block,
    List<EventRule> events) {
  /** Those of a new bucket. */
  public static final BucketSettings NONE =
      new BucketSettings(null, null, null, null, null, null, null, null, null, null);

  private static final int DEFAULT_UPLOAD_DAYS = 7;
  private static final String VERSIONS_RULE = "kittenfs-keep-versions";

  /** Copies the collections. */
  public BucketSettings {
    open = Objects.requireNonNullElse(open, PublicPrefixes.NONE);
    expiries = expiries == null ? List.of() : List.copyOf(expiries);
    quota = Objects.requireNonNullElse(quota, Quota.NONE);
    cors = cors == null ? List.of() : List.copyOf(cors);
    tags = tags == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(tags));
    versioning = Objects.requireNonNullElse(versioning, Versioning.OFF);
    block = Objects.requireNonNullElse(block, PublicAccessBlock.NONE);
    lock = Objects.requireNonNullElse(lock, LockRule.OFF);
    events = events == null ? List.of() : List.copyOf(events);
    restoredGaps =
        restoredGaps == null || versioning == Versioning.OFF
            ? List.of()
            : List.copyOf(restoredGaps);
  }

  /** Has only what is set. */
  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  record Json(
      PublicPrefixes publicFolders,
      List<PrefixRules.Expiry> lifecycleRules,
      Quota quota,
      List<CorsRule> cors,
      Map<String, String> tags,
      Versioning versioning,
      LockRule objectLock,
      List<Gap> restoredGaps,
      PublicAccessBlock publicAccessBlock,
      List<EventRule> eventRules) {}

  @JsonValue
  Json json() {
    return new Json(
        open.equals(PublicPrefixes.NONE) ? null : open,
        expiries,
        quota.equals(Quota.NONE) ? null : quota,
        cors,
        tags,
        versioning == Versioning.OFF ? null : versioning,
        lock.enabled() ? lock : null,
        restoredGaps,
        block.equals(PublicAccessBlock.NONE) ? null : block,
        events);
  }

  @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
  static BucketSettings of(Json json) {
    return new BucketSettings(
        json.publicFolders(),
        json.lifecycleRules(),
        json.quota(),
        json.cors(),
        json.tags(),
        json.versioning(),
        json.objectLock(),
        json.restoredGaps(),
        json.publicAccessBlock(),
        json.eventRules());
  }

  /** The days after which an unfinished upload ends: the fewest of the rules for its key. */
  public int uploadDays(String key) {
    return expiries.stream()
        .filter(rule -> rule.enabled() && key.startsWith(rule.prefix()))
        .mapToInt(PrefixRules.Expiry::abortUploadsAfterDays)
        .filter(days -> days > 0)
        .min()
        .orElse(DEFAULT_UPLOAD_DAYS);
  }

  /** Whether any of them is one that only an admin may change. */
  public boolean needAdmin() {
    return !with(List.of(), Map.of()).withEvents(List.of()).equals(NONE);
  }

  /** These with other public folders and lifecycle rules. */
  public BucketSettings with(PublicPrefixes folders, List<PrefixRules.Expiry> rules) {
    return new BucketSettings(
        folders, rules, quota, cors, tags, versioning, lock, restoredGaps, block, events);
  }

  /** These with another quota. */
  public BucketSettings with(Quota other) {
    return new BucketSettings(
        open, expiries, other, cors, tags, versioning, lock, restoredGaps, block, events);
  }

  /** These with other rules for CORS and other tags. */
  public BucketSettings with(List<CorsRule> rules, Map<String, String> others) {
    return new BucketSettings(
        open, expiries, quota, rules, others, versioning, lock, restoredGaps, block, events);
  }

  /** These with another state of versioning. */
  public BucketSettings with(Versioning other) {
    return new BucketSettings(
        open, expiries, quota, cors, tags, other, lock, restoredGaps, block, events);
  }

  /** These with another rule for locks. */
  public BucketSettings with(LockRule other) {
    return new BucketSettings(
        open, expiries, quota, cors, tags, versioning, other, restoredGaps, block, events);
  }

  /** These with another public access block. */
  public BucketSettings with(PublicAccessBlock other) {
    return new BucketSettings(
        open, expiries, quota, cors, tags, versioning, lock, restoredGaps, other, events);
  }

  /** These with other rules for events. */
  public BucketSettings withEvents(List<EventRule> rules) {
    return new BucketSettings(
        open, expiries, quota, cors, tags, versioning, lock, restoredGaps, block, rules);
  }

  /** The names of the webhooks in those rules. */
  public Set<String> eventTargets() {
    return events.stream().map(EventRule::target).collect(ImmutableSet.toImmutableSet());
  }

  /** These with the gaps of a restored history. */
  public BucketSettings withRestoredGaps(List<Gap> gaps) {
    return new BucketSettings(
        open, expiries, quota, cors, tags, versioning, lock, gaps, block, events);
  }

  /** The names, as in JSON, of the settings in which others differ. */
  Set<String> differences(BucketSettings other) {
    return Maps.difference(byName(), other.byName()).entriesDiffering().keySet();
  }

  private Map<String, Object> byName() {
    return Map.of(
        "public_folders",
        open,
        "lifecycle_rules",
        expiries,
        "quota",
        quota,
        "cors",
        cors,
        "tags",
        tags,
        "versioning",
        versioning,
        "object_lock",
        lock,
        "public_access_block",
        block,
        "event_rules",
        events);
  }

  /**
   * These with the lifecycle rule of {@code kittenfs bucket set --keep-versions}.
   *
   * @param days 0 for no such rule
   */
  BucketSettings keepingVersions(String bucket, int days) {
    List<PrefixRules.Expiry> rules = new ArrayList<>(expiries);
    rules.removeIf(rule -> VERSIONS_RULE.equals(rule.id()));
    if (days > 0) {
      rules.add(
          new PrefixRules.Expiry(VERSIONS_RULE, bucket + "/", 0, true, true, days, 0, 0, true));
    }
    return with(open, rules);
  }
}
