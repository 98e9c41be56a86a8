package io.kittenfs.model.bucket;

import io.kittenfs.text.WireName;

/** Whether a bucket keeps versions. */
public enum Versioning implements WireName {
  /** The bucket has never kept versions. */
  OFF,
  /** Each value gets an id, and stays as a version when it is deleted or replaced. */
  ENABLED,
  /**
   * Existing versions stay, but a new value becomes the version {@code null}, and replaces any
   * earlier version {@code null}.
   */
  SUSPENDED
}
