package io.kittenfs.s3.rules;

import com.fasterxml.jackson.databind.JsonNode;
import io.kittenfs.model.bucket.Quota;
import io.kittenfs.s3.protocol.S3Error;

/** The quota of a bucket, as {@code mc} sends it and MinIO stores it. */
public final class MinioQuota {
  private MinioQuota() {}

  /**
   * The quota in bytes. Older clients send the field {@code quota} instead of {@code size}. In
   * both, 0 means no limit.
   */
  public static long bytesIn(JsonNode document) {
    long bytes =
        document.path("size").asLong() != 0
            ? document.path("size").asLong()
            : document.path("quota").asLong();
    if (!document.path("quotatype").asText().matches("hard|")
        || document.path("rate").asLong() != 0
        || document.path("requests").asLong() != 0) {
      throw S3Error.notImplemented("any quota but a hard one for the size");
    }
    return bytes == 0 ? Quota.UNLIMITED : bytes;
  }
}
