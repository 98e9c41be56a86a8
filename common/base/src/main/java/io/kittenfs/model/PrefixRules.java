package io.kittenfs.model;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.annotation.Nulls;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Maps;
import com.google.common.collect.Multimaps;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.*;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The settings of all buckets. Immutable.
 *
 * @param version rises with each change; also a time in milliseconds, so that it does so after a
 *     master has lost its disk
 * @param writeVersion that of the last change of the {@link WriteRules}; 0 if there was none
 * @param buckets those that have any, by the first segment of their keys
 */
public record PrefixRules(
    long version,
    long writeVersion,
    NavigableMap<String, BucketSettings> buckets,
    SettingChanges changes) {
  /** Those of a new cluster. */
  public static final PrefixRules NONE =
      new PrefixRules(0, 0, ImmutableSortedMap.of(), SettingChanges.NONE);

  /** Copies the map. */
  public PrefixRules {
    buckets =
        ImmutableSortedMap.copyOf(
            Maps.filterValues(buckets, it -> !it.equals(BucketSettings.NONE)));
  }

  /** Only public folders and lifecycle rules. */
  public PrefixRules(long version, PublicPrefixes open, List<Expiry> expiries) {
    this(version, 0, byBucket(open, expiries, Map.of()), SettingChanges.NONE);
  }

  /** Earlier releases read the first three members. */
  record Json(
      long version,
      PublicPrefixes open,
      List<Expiry> expiries,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY)
          long writeVersion,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
          Map<String, BucketSettings> buckets,
      @JsonInclude(JsonInclude.Include.NON_NULL) SettingChanges changes) {}

  @JsonValue
  Json json() {
    return new Json(
        version,
        open(),
        expiries(),
        writeVersion,
        further(),
        changes.equals(SettingChanges.NONE) ? null : changes);
  }

  @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
  static PrefixRules fromJson(Json json) {
    return new PrefixRules(
        json.version(),
        json.writeVersion(),
        byBucket(json.open(), allRules(json.expiries(), json.buckets()), json.buckets()),
        Objects.requireNonNullElse(json.changes(), SettingChanges.NONE));
  }

  /** All lifecycle rules, from what {@link #expiries} and {@link #further} return. */
  public static List<Expiry> allRules(List<Expiry> expiries, Map<String, BucketSettings> further) {
    return Stream.concat(
            expiries.stream()
                .filter(
                    rule ->
                        further
                            .getOrDefault(top(rule.prefix()), BucketSettings.NONE)
                            .expiries()
                            .isEmpty()),
            further.values().stream().flatMap(it -> it.expiries().stream()))
        .toList();
  }

  /** Those of all buckets, with any action. */
  public List<Expiry> allRules() {
    return buckets.values().stream().flatMap(it -> it.expiries().stream()).toList();
  }

  /** Settings by bucket: these public folders and lifecycle rules, and the rest of the others. */
  public static NavigableMap<String, BucketSettings> byBucket(
      PublicPrefixes open, List<Expiry> expiries, Map<String, BucketSettings> others) {
    ListMultimap<String, String> read = Multimaps.index(open.read(), PrefixRules::top);
    ListMultimap<String, String> list = Multimaps.index(open.list(), PrefixRules::top);
    ListMultimap<String, Expiry> rules = Multimaps.index(expiries, rule -> top(rule.prefix()));
    NavigableMap<String, BucketSettings> all = new TreeMap<>();
    Stream.of(read.keySet(), list.keySet(), rules.keySet(), others.keySet())
        .flatMap(Set::stream)
        .distinct()
        .forEach(
            name ->
                all.put(
                    name,
                    others
                        .getOrDefault(name, BucketSettings.NONE)
                        .with(
                            new PublicPrefixes(read.get(name), list.get(name)), rules.get(name))));
    return all;
  }

  private static String top(String prefix) {
    return prefix.substring(0, Math.max(0, prefix.indexOf('/')));
  }

  /**
   * A lifecycle rule: deletes the keys with a prefix some days after they were stored. A number of
   * days is 0 for an action that it does not have.
   *
   * @param inFilter whether an S3 client has put the prefix into a Filter, where it expects it
   *     again
   * @param noncurrentDays the same for old versions, from when they were deleted or replaced
   * @param abortUploadsAfterDays see {@link BucketSettings#uploadDays}
   * @param newerVersions so many old versions of a key stay all the same, the newest ones
   * @param expiredMarkers whether it removes a delete marker that is the only version of its key
   */
  public record Expiry(
      String id,
      String prefix,
      int days,
      boolean enabled,
      boolean inFilter,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY)
          int noncurrentDays,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY)
          int abortUploadsAfterDays,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY)
          int newerVersions,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY)
          boolean expiredMarkers) {
    /** One that only deletes keys. */
    public Expiry(String id, String prefix, int days, boolean enabled, boolean inFilter) {
      this(id, prefix, days, enabled, inFilter, 0, 0, 0, false);
    }

    /** Whether it is for all keys of its bucket. */
    public boolean coversBucket() {
      return prefix.indexOf('/') == prefix.length() - 1;
    }

    /** Whether earlier releases know all that it says. */
    boolean onlyDeletes() {
      return noncurrentDays == 0 && abortUploadsAfterDays == 0 && !expiredMarkers;
    }

    /**
     * When a value goes that was stored at this time: as in S3, at the midnight (UTC) after its
     * days.
     */
    public Instant dueFor(Instant modified) {
      return midnightAfter(modified, days);
    }

    /** The same for an old version that was deleted or replaced at this time. */
    public Instant dueForOld(Instant ended) {
      return midnightAfter(ended, noncurrentDays);
    }

    private static Instant midnightAfter(Instant start, int count) {
      return start.plus(Duration.ofDays(count + 1L)).truncatedTo(ChronoUnit.DAYS);
    }
  }

  /**
   * Replaces some settings. A null leaves its setting as it is.
   *
   * @param scope the next two replace those of all prefixes that begin with this. For the others it
   *     is the name of a bucket and a slash
   * @param quotaBytes may be {@link Quota#UNLIMITED}
   * @param quotaObjects likewise
   * @param versionDays for how long old versions stay; 0 for ever
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Change(
      String scope,
      PublicPrefixes open,
      List<Expiry> expiries,
      Long quotaBytes,
      Long quotaObjects,
      List<CorsRule> cors,
      Map<String, String> tags,
      Versioning versioning,
      Integer versionDays,
      LockRule lock) {
    /** Checks what arrives from other nodes. */
    public Change {
      Objects.requireNonNull(scope, "scope");
    }

    /** A change of public folders, lifecycle rules, or both. */
    public Change(String scope, PublicPrefixes open, List<Expiry> expiries) {
      this(scope, open, expiries, null, null, null, null, null, null, null);
    }

    /** A change of one limit of a bucket, or both. */
    public static Change ofQuota(String bucket, Long bytes, Long objects) {
      return new Change(bucket + "/", null, null, bytes, objects, null, null, null, null, null);
    }

    /** A change of the versioning of a bucket. */
    public static Change ofVersioning(String bucket, Versioning state) {
      return ofQuota(bucket, null, null).with(state, null);
    }

    /** A change of the object lock of a bucket. */
    public static Change ofLock(String bucket, LockRule rule) {
      return ofQuota(bucket, null, null).with(rule);
    }

    /** This change, and one of the versions of its bucket. */
    public Change with(Versioning state, Integer days) {
      return new Change(
          scope, open, expiries, quotaBytes, quotaObjects, cors, tags, state, days, lock);
    }

    /** This change, and object lock for its bucket, which needs versions. */
    public Change with(LockRule rule) {
      return new Change(
          scope,
          open,
          expiries,
          quotaBytes,
          quotaObjects,
          cors,
          tags,
          Objects.requireNonNullElse(versioning, Versioning.ENABLED),
          versionDays,
          rule);
    }

    /** Replaces the rules for CORS of a bucket. */
    public static Change ofCors(String bucket, List<CorsRule> cors) {
      return new Change(bucket + "/", null, null, null, null, cors, null, null, null, null);
    }

    /** Replaces the tags of a bucket. */
    public static Change ofTags(String bucket, Map<String, String> tags) {
      return new Change(bucket + "/", null, null, null, null, null, tags, null, null, null);
    }

    /**
     * Removes these settings of a bucket. It names no kind that earlier releases would refuse in
     * vain.
     */
    public static Change removing(String bucket, BucketSettings now) {
      Long unlimited = now.quota().equals(Quota.NONE) ? null : Quota.UNLIMITED;
      return new Change(
          bucket + "/",
          PublicPrefixes.NONE,
          List.of(),
          unlimited,
          unlimited,
          now.cors().isEmpty() ? null : List.of(),
          now.tags().isEmpty() ? null : Map.of(),
          now.versioning() == Versioning.OFF ? null : Versioning.OFF,
          null,
          now.lock().enabled() ? LockRule.OFF : null);
    }

    /** Whether it is about the {@link WriteRules}. */
    public boolean concernsWrites() {
      return concernsQuota() || versioning != null || lock != null;
    }

    /** Whether it is about a quota. */
    public boolean concernsQuota() {
      return quotaBytes != null || quotaObjects != null;
    }

    /** Whether it is about the settings of {@link PrefixRules#further}. */
    public boolean concernsFurther() {
      return concernsWrites()
          || cors != null
          || tags != null
          || versionDays != null
          || (expiries != null && !expiries.stream().allMatch(Expiry::onlyDeletes));
    }

    private BucketSettings appliedTo(BucketSettings now) {
      return now.with(
              new Quota(
                  Objects.requireNonNullElse(quotaBytes, now.quota().maxBytes()),
                  Objects.requireNonNullElse(quotaObjects, now.quota().maxObjects())))
          .with(
              Objects.requireNonNullElse(cors, now.cors()),
              Objects.requireNonNullElse(tags, now.tags()))
          .with(Objects.requireNonNullElse(versioning, now.versioning()))
          .with(Objects.requireNonNullElse(lock, now.lock()));
    }
  }

  /** The settings that apply to a key, or to a prefix. */
  public BucketSettings of(String start) {
    return buckets.isEmpty() || start.indexOf('/') < 0 ? BucketSettings.NONE : ofBucket(top(start));
  }

  /** The settings of the bucket with this name. */
  public BucketSettings ofBucket(String name) {
    return buckets.getOrDefault(name, BucketSettings.NONE);
  }

  /** All public folders. Takes a look at each bucket; requests for keys use {@link #of}. */
  public PublicPrefixes open() {
    return new PublicPrefixes(
        buckets.values().stream().flatMap(it -> it.open().read().stream()).toList(),
        buckets.values().stream().flatMap(it -> it.open().list().stream()).toList());
  }

  /** The lifecycle rules that delete keys. Earlier releases would take 0 days for one. */
  public List<Expiry> expiries() {
    return allRules().stream().filter(rule -> rule.days() > 0).toList();
  }

  /**
   * What those two leave out, by bucket; earlier releases do not know it. It has all lifecycle
   * rules of a bucket, or none.
   */
  public Map<String, BucketSettings> further() {
    Map<String, BucketSettings> rest =
        new TreeMap<>(
            Maps.transformValues(
                buckets,
                it ->
                    it.with(
                        PublicPrefixes.NONE,
                        it.expiries().stream().allMatch(Expiry::onlyDeletes)
                            ? List.of()
                            : it.expiries())));
    rest.values().removeIf(BucketSettings.NONE::equals);
    return rest;
  }

  /** What each write must obey. */
  public WriteRules writeRules() {
    return new WriteRules(
        writeVersion,
        Maps.filterValues(
            Maps.transformValues(buckets, BucketSettings::quota), it -> !it.equals(Quota.NONE)),
        Maps.filterValues(
            Maps.transformValues(buckets, BucketSettings::versioning), it -> it != Versioning.OFF),
        Maps.filterValues(Maps.transformValues(buckets, BucketSettings::lock), LockRule::enabled));
  }

  /** Whether any bucket has object lock. */
  public boolean haveLocks() {
    return buckets.values().stream().anyMatch(it -> it.lock().enabled());
  }

  /** The rules after a change; these if it changes nothing. */
  public PrefixRules with(Change change, Instant now) {
    PublicPrefixes nextOpen =
        change.open() == null ? open() : open().replacing(change.scope(), change.open());
    List<Expiry> nextExpiries =
        change.expiries() == null
            ? allRules()
            : Stream.concat(
                    allRules().stream().filter(rule -> !rule.prefix().startsWith(change.scope())),
                    change.expiries().stream())
                .toList();
    Map<String, BucketSettings> others = new TreeMap<>(buckets);
    if (change.concernsFurther()) {
      String bucket = BucketName.require(top(change.scope()));
      others.put(bucket, change.appliedTo(ofBucket(bucket)));
    }
    NavigableMap<String, BucketSettings> next = byBucket(nextOpen, nextExpiries, others);
    if (change.versionDays() != null) {
      next.compute(
          top(change.scope()),
          (bucket, settings) -> settings.keepingVersions(bucket, change.versionDays()));
    }
    return with(next, now);
  }

  /** The next version with these settings; this one if they are the same. */
  public PrefixRules with(NavigableMap<String, BucketSettings> others, Instant now) {
    long next = Math.max(version + 1, now.toEpochMilli());
    PrefixRules after = new PrefixRules(next, writeVersion, others, changes);
    if (after.buckets.equals(buckets)) {
      return this;
    }
    return new PrefixRules(
        next,
        after.writeRules().equals(writeRules()) ? writeVersion : next,
        others,
        changes.with(this, after, now));
  }
}
