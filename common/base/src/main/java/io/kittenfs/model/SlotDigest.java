package io.kittenfs.model;

import com.fasterxml.jackson.annotation.JsonInclude;

/**
 * What two copies of a slot must agree on: equal exactly when they hold the same records.
 *
 * @param keys how many records
 * @param bytes the sum of their values' sizes
 * @param digest over everything known of each record, 32 lower-case hex digits
 * @param history the same for former values and versions; null, and not written, from a store that
 *     does not keep these exact while its slots move
 */
public record SlotDigest(
    long keys,
    long bytes,
    String digest,
    @JsonInclude(JsonInclude.Include.NON_NULL) String history) {
  /** One of present values alone. */
  public SlotDigest(long keys, long bytes, String digest) {
    this(keys, bytes, digest, null);
  }

  /** Whether both agree in all that both have. */
  public boolean matches(SlotDigest other) {
    return equals(other)
        || ((history == null || other.history == null)
            && withHistory(null).equals(other.withHistory(null)));
  }

  /** The same with this digest of the history. */
  public SlotDigest withHistory(String other) {
    return new SlotDigest(keys, bytes, digest, other);
  }
}
