package io.kittenfs.store.value;

import java.util.Optional;

/**
 * A large value, which is in its own file, named by its record.
 *
 * @param id the name of the file
 * @param size the number of its bytes
 * @param digest the SHA-256 of its bytes: 32 bytes, shared
 * @param stagedMillis when it was staged, in milliseconds since 1970 by the store's clock; 0 for a
 *     value that was read from its record
 */
public record BlobValue(BlobId id, long size, byte[] digest, long stagedMillis)
    implements StagedValue {
  /** This value, if it is large. */
  public static Optional<BlobValue> of(StoredValue value) {
    return value instanceof BlobValue blob ? Optional.of(blob) : Optional.empty();
  }
}
