package io.kittenfs.e2e.minio;

import io.kittenfs.text.PercentEncoding;

/**
 * An object, or one of its versions.
 *
 * @param version the id at MinIO; empty for the present version
 */
record ObjectName(String bucket, String key, String version) {
  ObjectName present() {
    return new ObjectName(bucket, key, "");
  }

  /** A write that returned no id has created the version {@code null}. */
  ObjectName withVersion() {
    return version.isEmpty() ? new ObjectName(bucket, key, "null") : this;
  }

  /** The target of a request for it. */
  String target() {
    return "/%s/%s%s"
        .formatted(
            bucket,
            PercentEncoding.encodePath(key),
            version.isEmpty() ? "" : "?versionId=" + version);
  }

  /** The target of a request for a subresource, such as its tags. */
  String target(String parameter) {
    return target() + (version.isEmpty() ? "?" : "&") + parameter;
  }

  @Override
  public String toString() {
    return bucket + "/" + key + (version.isEmpty() ? "" : " " + version);
  }
}
