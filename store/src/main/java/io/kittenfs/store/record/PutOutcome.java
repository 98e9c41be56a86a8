package io.kittenfs.store.record;

import io.kittenfs.model.Metadata;

/**
 * The result of a put.
 *
 * @param metadata the metadata of the stored value
 * @param created whether the key did not exist before
 * @param isRepeated whether an earlier request has stored it, which this one repeats
 */
public record PutOutcome(Metadata metadata, boolean created, boolean isRepeated) {
  /** The result of a request that is not repeated. */
  public PutOutcome(Metadata metadata, boolean created) {
    this(metadata, created, false);
  }
}
