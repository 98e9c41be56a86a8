package io.kittenfs.model.bucket;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.google.common.collect.ImmutableSortedMap;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.*;
import java.util.Map;
import java.util.Optional;

/**
 * A lifecycle rule: deletes the keys with a prefix some days after they were stored. A number of
 * days is 0 for an action that it does not have.
 *
 * @param enabled only for JSON; ask {@link #isActive}
 * @param inFilter whether an S3 client has put the prefix into a Filter, where it expects it again
 * @param noncurrentDays the days after which old versions are removed, counted from when they were
 *     deleted or replaced
 * @param abortUploadsAfterDays see {@link BucketSettings#daysUntilUploadAbort}
 * @param newerVersions how many of the newest old versions of a key stay regardless of their age.
 *     Without noncurrent days, all others are removed
 * @param expiredMarkers whether it removes a delete marker that is the only version of its key
 * @param refinement null for none
 * @param allVersions whether it also removes all versions of each key that it deletes
 * @param deletedDays the days after which all versions of a deleted key are removed
 */
@RecordBuilder
public record LifecycleRule(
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
        boolean expiredMarkers,
    @JsonInclude(JsonInclude.Include.NON_NULL) Refinement refinement,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY)
        boolean allVersions,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY)
        int deletedDays)
    implements LifecycleRuleBuilder.With {
  /**
   * The filters and the date of a rule, with its status.
   *
   * @param tags a value must have all of these
   * @param largerThan a value must have more bytes than this; null for any
   * @param smallerThan likewise, fewer
   * @param date when the keys are deleted, whatever their age; null for a rule with days
   */
  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  public record Refinement(
      boolean enabled, Map<String, String> tags, Long largerThan, Long smallerThan, Instant date) {
    /** Copies the map. */
    public Refinement {
      tags = tags == null ? Map.of() : ImmutableSortedMap.copyOf(tags);
    }
  }

  /**
   * Clears {@code enabled} if the rule has a refinement, so that a reader of the JSON that ignores
   * the refinement does not apply the rule to all keys with its prefix.
   */
  public LifecycleRule {
    enabled &= refinement == null;
  }

  /** A rule without a refinement, which treats each version by itself. */
  public LifecycleRule(
      String id,
      String prefix,
      int days,
      boolean enabled,
      boolean inFilter,
      int noncurrentDays,
      int abortUploadsAfterDays,
      int newerVersions,
      boolean expiredMarkers) {
    this(
        id,
        prefix,
        days,
        enabled,
        inFilter,
        noncurrentDays,
        abortUploadsAfterDays,
        newerVersions,
        expiredMarkers,
        null,
        false,
        0);
  }

  /** A rule that only deletes keys. */
  public LifecycleRule(String id, String prefix, int days, boolean enabled, boolean inFilter) {
    this(id, prefix, days, enabled, inFilter, 0, 0, 0, false);
  }

  /** Whether its status is Enabled. */
  @JsonIgnore
  public boolean isActive() {
    return refinement == null ? enabled : refinement.enabled;
  }

  /** The date on which it deletes keys, if it has one in place of days. */
  public Optional<Instant> date() {
    return Optional.ofNullable(refinement).map(Refinement::date);
  }

  /** Whether it deletes present values. */
  public boolean deletesKeys() {
    return days > 0 || date().isPresent();
  }

  /** Whether it removes old versions by their own age or number. */
  public boolean removesOldVersions() {
    return noncurrentDays > 0 || newerVersions > 0;
  }

  /** Whether it does anything. */
  public boolean hasAction() {
    return removesAnything() || abortUploadsAfterDays > 0;
  }

  /** Whether it removes anything but uploads, which expire by themselves. */
  public boolean removesAnything() {
    return deletesKeys() || removesOldVersions() || expiredMarkers || deletedDays > 0;
  }

  /** The tags that a value needs. */
  public Map<String, String> tags() {
    return refinement == null ? Map.of() : refinement.tags;
  }

  /** Whether it selects values by tags or size, which neither markers nor uploads have. */
  public boolean filtersByTagsOrSize() {
    return !tags().isEmpty() || filtersBySize();
  }

  /** Whether it selects values by their size. */
  public boolean filtersBySize() {
    return refinement != null && (refinement.largerThan != null || refinement.smallerThan != null);
  }

  /** Whether it applies to values of this size. */
  public boolean appliesToSize(long size) {
    return refinement == null
        || ((refinement.largerThan == null || size > refinement.largerThan)
            && (refinement.smallerThan == null || size < refinement.smallerThan));
  }

  /** Whether it is for all keys of its bucket. */
  public boolean coversBucket() {
    return prefix.indexOf('/') == prefix.length() - 1 && !filtersByTagsOrSize();
  }

  /**
   * When a value expires that came to its key at this time: as in S3, at the first midnight (UTC)
   * after the rule's days have passed.
   */
  public Instant expiryOfValue(Instant arrival) {
    return date().orElseGet(() -> midnightAfter(arrival, days));
  }

  /**
   * When an old version expires that was deleted or replaced at this time: at the first midnight
   * (UTC) after the rule's noncurrent days have passed.
   */
  public Instant expiryOfOldVersion(Instant replacedAt) {
    return midnightAfter(replacedAt, noncurrentDays);
  }

  /** When all versions of a key expire that was deleted at this time. */
  public Instant expiryOfDeletedKey(Instant deletedAt) {
    return midnightAfter(deletedAt, deletedDays);
  }

  private static Instant midnightAfter(Instant start, int dayCount) {
    return start.plus(Duration.ofDays(dayCount + 1L)).truncatedTo(ChronoUnit.DAYS);
  }
}
