package io.kittenfs.error;

/**
 * The sentences that name a command which frees space by destroying data. Each begins with a space.
 */
public final class Remedies {
  private Remedies() {}

  /**
   * The hint on how to destroy the held values of a bucket, which safe_write tokens have deleted or
   * replaced.
   */
  public static String removeHeld(String bucket) {
    return " `kittenfs rm --held kv:%s/` destroys what tokens with safe_write have deleted or replaced, and what undo has deleted."
        .formatted(bucket);
  }

  /** The hint on how to destroy the old versions of a bucket. */
  public static String removeOldVersions(String bucket) {
    return " `kittenfs rm --old-versions kv:%s/` destroys the old versions that are not locked, also those of deleted objects."
        .formatted(bucket);
  }
}
