package io.kittenfs.store.record;

import io.kittenfs.model.bucket.Usage;
import java.nio.ByteBuffer;

/**
 * The parts of one upload in a store. Immutable.
 *
 * @param isJoined whether the upload is complete. Its object then counts in place of the parts, so
 *     an upload needs its room only once
 */
public record UploadUsage(long bytes, boolean isJoined) {
  /** What the parts add to their bucket. */
  public Usage inBucket() {
    return isJoined ? Usage.ZERO : BucketShare.ofUploadParts(bytes);
  }

  /**
   * What the parts add to the usage outside all buckets ({@link BucketShare#NO_BUCKET}): their
   * bytes once the upload is complete, and nothing before.
   */
  public Usage outsideBuckets() {
    return isJoined ? Usage.of(0, bytes) : Usage.ZERO;
  }

  /** The row: bytes(8) joined(1). */
  public byte[] encode() {
    return ByteBuffer.allocate(Long.BYTES + 1)
        .putLong(bytes)
        .put((byte) (isJoined ? 1 : 0))
        .array();
  }

  /** Reads a row; null stands for an upload without parts. */
  public static UploadUsage decode(byte[] row) {
    return row == null
        ? new UploadUsage(0, false)
        : new UploadUsage(ByteBuffer.wrap(row).getLong(), row[Long.BYTES] == 1);
  }
}
