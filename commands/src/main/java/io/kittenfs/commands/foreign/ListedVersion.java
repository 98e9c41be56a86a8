package io.kittenfs.commands.foreign;

import java.time.Instant;

/**
 * An object, old version or delete marker in a list of another S3 server.
 *
 * @param id the version id, which may be {@code null} as text; empty in a list without versions
 * @param etag without quotes
 */
public record ListedVersion(
    String bucket,
    String key,
    String id,
    boolean marker,
    boolean latest,
    long size,
    String etag,
    Instant modified) {

  /** Bucket and key, which is how KittenFS names an object. */
  public String path() {
    return bucket + "/" + key;
  }

  /** Whether it was stored while its bucket kept no versions. */
  public boolean hasNullId() {
    return id.isEmpty() || id.equals("null");
  }

  /** Its name in messages. */
  public String name() {
    return path() + (hasNullId() ? "" : " (version " + id + ")");
  }
}
