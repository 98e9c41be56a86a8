package io.kittenfs.wire;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kittenfs.model.BucketSettings;
import io.kittenfs.model.Usage;
import java.time.Instant;
import java.util.List;

/**
 * A bucket, as {@code /kv:buckets} describes it. A null is not written.
 *
 * @param createdAt null if nobody created it
 * @param usage null while it is counted, and for a token that may not read all of the bucket
 * @param counting whether the store is still counting what it had before an upgrade
 * @param settings null for such a token
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record BucketInfo(
    String name, Instant createdAt, Usage usage, boolean counting, BucketSettings settings) {
  /**
   * Some buckets, by name.
   *
   * @param next the name after which to ask for more; null after the last
   */
  public record Page(List<BucketInfo> buckets, String next) {}
}
