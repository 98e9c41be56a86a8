package io.kittenfs.store.value;

/** The bytes of a record's value, or the place where they are. Immutable. */
public sealed interface StoredValue permits StagedValue, ValueRow {
  /** The size of the value in bytes. */
  long size();

  /** The SHA-256 of the value: 32 bytes, shared. */
  byte[] digest();
}
