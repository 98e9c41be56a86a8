package io.kittenfs.wire;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;

/** The formats of workers' directories, by what needs all workers to read them. */
public final class WorkerFormat {
  /** Times that clients give, and repeated deletions. */
  public static final int GIVEN_TIMES = 2;

  /** A registry that a group keeps. */
  public static final int SHARED_REGISTRY = 3;

  /** Tags, ETags of parts, held values, chosen keys and rules for prefixes. */
  public static final int TAGS_AND_RULES = 3;

  /** Marks and horizons for the feed of changes. */
  public static final int FEED = 4;

  /** The indexes of deleted keys and of uploads. */
  public static final int INDEXES = 5;

  /** The Expires and the checksum of S3 objects. */
  public static final int S3_FIELDS = 5;

  /** The counters of buckets, and their quotas, rules for CORS and tags. */
  public static final int BUCKETS = 5;

  /** Versions, the origins of values, and several held values of a key. */
  public static final int HISTORY = 5;

  /** Parts of uploads without a SHA-256 of their own. */
  public static final int PARTS_WITH_CRC = 5;

  private WorkerFormat() {}

  /** The refusal of something that needs a later format. */
  public static KittenException tooOld(String what) {
    return new KittenException(
        ErrorCode.CONFLICT,
        what
            + " only when all workers run this version. Nothing was stored; upgrade and start the other"
            + " workers, or remove them.");
  }
}
