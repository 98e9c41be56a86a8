package io.kittenfs.store.keys;

import com.google.common.hash.Hashing;
import com.google.common.hash.HashingOutputStream;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.keys.PutOptions;
import io.kittenfs.keys.ReplayableBody;
import io.kittenfs.keys.ValueInfo;
import io.kittenfs.model.Key;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.PartKey;
import io.kittenfs.model.ValueDigests;
import io.kittenfs.store.blob.OpenValue;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;
import java.util.function.Function;

/**
 * Computes the SHA-256 of a part of an upload when the part is read as a key, as by a backup. A
 * part is stored without a SHA-256 of its own; see {@link ValueDigests}.
 */
final class PartDigests {
  /**
   * The largest part that is stored without a SHA-256. A reader waits while it is computed, for
   * about a second at most.
   */
  private static final long MAX_BYTES = 128 << 20;

  private PartDigests() {}

  /**
   * @param length of the value; negative if unknown
   */
  static boolean needsSha256(Key key, PutOptions options, long length) {
    return length <= ReplayableBody.SMALL_BYTES
        || length > MAX_BYTES
        || !options.wantsMd5()
        || !options.digests().ofValue().isEmpty()
        || PartKey.of(key).isEmpty();
  }

  /**
   * Describes a value with its SHA-256. Opens the value only if the SHA-256 must be computed; empty
   * if the value is gone by then.
   */
  static Optional<ValueInfo> describe(Metadata metadata, Function<Key, Optional<OpenValue>> open) {
    if (ValueDigests.isSha256(metadata.digest())) {
      return Optional.of(ValueInfo.of(metadata));
    }
    try (OpenValue part = open.apply(metadata.key()).orElse(null)) {
      return Optional.ofNullable(part).map(PartDigests::describe);
    }
  }

  /** Describes a value with its SHA-256. */
  static ValueInfo describe(OpenValue value) {
    Metadata metadata = value.metadata();
    if (ValueDigests.isSha256(metadata.digest())) {
      return ValueInfo.of(metadata);
    }
    HashingOutputStream sha256 =
        new HashingOutputStream(Hashing.sha256(), OutputStream.nullOutputStream());
    try {
      value.writeTo(sha256, 0, metadata.size());
    } catch (IOException e) {
      throw new KittenException(
          ErrorCode.INTERNAL,
          "The part " + metadata.key() + " cannot be read. Upload it again.",
          e);
    }
    return ValueInfo.of(metadata.withDigest(sha256.hash()));
  }
}
