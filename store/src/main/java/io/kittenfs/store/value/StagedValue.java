package io.kittenfs.store.value;

/** The complete bytes of a value that no record names yet. Immutable. */
public sealed interface StagedValue permits InlineValue, BlobValue {
  /** The size of the value in bytes. */
  long size();

  /** The SHA-256 of the value: 32 bytes, shared. */
  byte[] digest();
}
