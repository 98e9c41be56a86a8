package io.kittenfs.model.cluster;

import com.fasterxml.jackson.annotation.JsonInclude;

/**
 * What two copies of a slot must agree on: equal exactly when they hold the same records.
 *
 * @param keys how many records
 * @param bytes the sum of their values' sizes
 * @param digest over everything known of each record, 32 lower-case hex digits
 * @param history a digest of the former values and versions; null, and not written, from a store
 *     that does not keep these exact while its slots move
 */
public record SlotDigest(
    long keys,
    long bytes,
    String digest,
    @JsonInclude(JsonInclude.Include.NON_NULL) String history) {
  /** A digest of the present values alone. */
  public SlotDigest(long keys, long bytes, String digest) {
    this(keys, bytes, digest, null);
  }

  /** Whether two digests are equal. The histories are compared only if both digests have one. */
  public boolean matches(SlotDigest other) {
    return equals(other)
        || ((history == null || other.history == null)
            && withHistory(null).equals(other.withHistory(null)));
  }

  /** A copy with this digest of the history. */
  public SlotDigest withHistory(String historyDigest) {
    return new SlotDigest(keys, bytes, digest, historyDigest);
  }
}
