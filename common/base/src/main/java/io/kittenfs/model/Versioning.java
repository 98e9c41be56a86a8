package io.kittenfs.model;

import io.kittenfs.text.WireName;

/** Whether a bucket keeps versions. */
public enum Versioning implements WireName {
  /** It never did. */
  OFF,
  /** Each value gets an id, and stays as a version when it is deleted or replaced. */
  ENABLED,
  /** Its versions stay, but a new value is the version {@code null}, and replaces that one. */
  SUSPENDED
}
