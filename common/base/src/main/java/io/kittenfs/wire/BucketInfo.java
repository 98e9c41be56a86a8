package io.kittenfs.wire;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.kittenfs.model.bucket.BucketSettings;
import io.kittenfs.model.bucket.Quota;
import io.kittenfs.model.bucket.Usage;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A bucket, as {@code /kv:buckets} describes it. A null is not written.
 *
 * @param createdAt null if nobody created it
 * @param usage null while it is counted, and for a token that may not read all of the bucket
 * @param counting whether the store is still counting what it had before an upgrade
 * @param settings null for a token that may not read all of the bucket, or one of its settings
 * @param historyCompleteFrom the end of the last gap in its history; null in a list, and during an
 *     upgrade
 * @param settingsChangedAt by the name of each setting; null in a list
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
@RecordBuilder
public record BucketInfo(
    String name,
    Instant createdAt,
    Usage usage,
    boolean counting,
    BucketSettings settings,
    Instant historyCompleteFrom,
    Map<String, Instant> settingsChangedAt)
    implements BucketInfoBuilder.With {
  /** An entry of a list. */
  public BucketInfo(
      String name, Instant createdAt, Usage usage, boolean counting, BucketSettings settings) {
    this(name, createdAt, usage, counting, settings, null, null);
  }

  /** The objects that a list of the bucket shows; null if the usage is unknown. */
  @JsonProperty(value = "present_objects", access = JsonProperty.Access.READ_ONLY)
  public Long presentObjects() {
    return usage == null ? null : usage.objects() - usage.versions();
  }

  /** The use of each limit of the quota, as "bytes" and "objects"; empty if that is unknown. */
  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  @JsonProperty(value = "quota_use", access = JsonProperty.Access.READ_ONLY)
  public Map<String, Quota.Use> quotaUse() {
    Map<String, Quota.Use> uses = new TreeMap<>();
    if (usage != null && settings != null) {
      settings.quota().useOfBytes(usage).ifPresent(use -> uses.put("bytes", use));
      settings.quota().useOfObjects(usage).ifPresent(use -> uses.put("objects", use));
    }
    return uses;
  }

  /**
   * A copy with the time since which the bucket's history is complete, and the times at which its
   * settings last changed.
   */
  public BucketInfo withHistoryTimes(
      Instant completeFrom, Map<String, Instant> changeTimesBySetting) {
    return with().historyCompleteFrom(completeFrom).settingsChangedAt(changeTimesBySetting).build();
  }

  /**
   * Some buckets, by name.
   *
   * @param next the name after which to ask for more; null after the last
   */
  public record Page(List<BucketInfo> buckets, String next) {}
}
