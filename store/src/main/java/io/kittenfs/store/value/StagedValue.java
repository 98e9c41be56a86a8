package io.kittenfs.store.value;

/** The complete bytes of a value that no record names yet. Immutable. */
public sealed interface StagedValue extends StoredValue permits InlineValue, BlobValue {}
