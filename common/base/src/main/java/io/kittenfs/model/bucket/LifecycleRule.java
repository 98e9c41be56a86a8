package io.kittenfs.model.bucket;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.*;

/**
 * A lifecycle rule: deletes the keys with a prefix some days after they were stored. A number of
 * days is 0 for an action that it does not have.
 *
 * @param inFilter whether an S3 client has put the prefix into a Filter, where it expects it again
 * @param noncurrentDays the days after which old versions are removed, counted from when they were
 *     deleted or replaced
 * @param abortUploadsAfterDays see {@link BucketSettings#uploadDays}
 * @param newerVersions how many of the newest old versions of a key stay regardless of their age
 * @param expiredMarkers whether it removes a delete marker that is the only version of its key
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
        boolean expiredMarkers)
    implements LifecycleRuleBuilder.With {
  /** A rule that only deletes keys. */
  public LifecycleRule(String id, String prefix, int days, boolean enabled, boolean inFilter) {
    this(id, prefix, days, enabled, inFilter, 0, 0, 0, false);
  }

  /** Whether it is for all keys of its bucket. */
  public boolean coversBucket() {
    return prefix.indexOf('/') == prefix.length() - 1;
  }

  /** Whether this rule only deletes keys, which is all that earlier releases understand. */
  boolean onlyDeletes() {
    return noncurrentDays == 0 && abortUploadsAfterDays == 0 && !expiredMarkers;
  }

  /**
   * When a value expires that was stored at this time: as in S3, at the first midnight (UTC) after
   * the rule's days have passed.
   */
  public Instant dueFor(Instant modified) {
    return midnightAfter(modified, days);
  }

  /** As {@link #dueFor}, for an old version that was deleted or replaced at this time. */
  public Instant dueForOld(Instant ended) {
    return midnightAfter(ended, noncurrentDays);
  }

  private static Instant midnightAfter(Instant start, int count) {
    return start.plus(Duration.ofDays(count + 1L)).truncatedTo(ChronoUnit.DAYS);
  }
}
