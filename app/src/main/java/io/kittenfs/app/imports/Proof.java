package io.kittenfs.app.imports;

/**
 * How the import verified that the bytes of a version are those that were uploaded to its source.
 */
public enum Proof {
  /** The bytes match the version's MD5, the MD5s of its parts, or its checksum. */
  DIGEST,
  /**
   * MinIO recorded no usable digest, but each block matches its parity. This is weaker: with 4, 8
   * or 16 drives, the parity also fits if the two halves of the shards change places.
   */
  PARITY,
  /** Nothing proves the bytes as a whole. */
  NONE,
  /** An earlier pass has stored the version, so its bytes were not read. */
  EARLIER
}
