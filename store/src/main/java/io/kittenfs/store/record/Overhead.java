package io.kittenfs.store.record;

import io.kittenfs.model.BucketName;
import io.kittenfs.model.Key;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.model.UploadName;
import io.kittenfs.model.bucket.Usage;
import io.kittenfs.store.value.InlineValue;
import io.kittenfs.store.value.StoredValue;
import java.nio.charset.StandardCharsets;

/**
 * The bytes that a record occupies in addition to its value (header, key and index rows), and the
 * bucket whose usage they count towards.
 */
public record Overhead(String bucket, long bytes) {
  /**
   * The approximate size in bytes of a record's header and its index rows. It must not change,
   * because stored counters depend on it.
   */
  private static final int FIXED_BYTES_PER_RECORD = 200;

  /**
   * The overhead of a record. The key counts twice, because it is in the record and in an index.
   */
  public static long bytesOf(Key key, RepresentationFields fields) {
    return FIXED_BYTES_PER_RECORD + 2L * key.utf8().length + fields.totalBytes();
  }

  public static Overhead of(StoredRecord record) {
    return of(record.metadata().key(), record.metadata().fields(), record.value());
  }

  /**
   * The overhead of a value. The description of an upload counts towards the bucket of the upload's
   * target key, which is the description's value.
   */
  public static Overhead of(Key key, RepresentationFields fields, StoredValue value) {
    if (value instanceof InlineValue inline && UploadName.uploadIdIn(key).isPresent()) {
      String target =
          new String(inline.array(), inline.offset(), inline.length(), StandardCharsets.UTF_8);
      String bucket = target.substring(0, Math.max(0, target.indexOf('/')));
      return new Overhead(
          BucketName.isValid(bucket) ? bucket : BucketShare.NO_BUCKET,
          bytesOf(key, fields) + 2L * inline.length());
    }
    return new Overhead(BucketShare.of(key, fields, 0).bucket(), bytesOf(key, fields));
  }

  public Usage usage() {
    return Usage.ZERO.withOverheadBytes(bytes);
  }
}
