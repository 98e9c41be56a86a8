package io.kittenfs.wire.cluster;

/**
 * The registry of the masters, as a replicated group keeps it. Workers do not interpret it.
 *
 * @param version rises with each save; 0 before the first
 * @param content must not be changed
 */
@SuppressWarnings("ArrayRecordComponent")
public record SavedRegistry(long version, byte[] content) {
  /** The largest content, which fits into one entry of a log. */
  public static final int MAX_BYTES = 500_000;

  /** Checks what arrives from other nodes. */
  public SavedRegistry {
    if (version < 0 || content.length > MAX_BYTES) {
      throw new IllegalArgumentException("the version or the size is out of range");
    }
  }
}
