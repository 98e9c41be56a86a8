package io.kittenfs.wire;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.model.Metadata;

/**
 * A reference to a stored value that the key's owner concatenates with others into a new value, as
 * when a multipart upload completes. See {@code ?joined=} of {@code PUT /local/kv}.
 *
 * @param key the key of the part, in the same slot as the whole
 * @param etag the entity tag that the part must have, with quotes
 */
public record ValuePart(String key, String etag) {
  /** The part that refers to a stored value. */
  public static ValuePart of(Metadata value) {
    return new ValuePart(value.key().text(), value.etag());
  }

  /** Throws {@link #changedError} unless this is the value that was listed. */
  public void requireUnchanged(Metadata currentValue) {
    if (!currentValue.etag().equals(etag)) {
      throw changedError();
    }
  }

  /** The UNAVAILABLE error for a part that has changed or is gone. */
  public KittenException changedError() {
    return new KittenException(
        ErrorCode.UNAVAILABLE,
        "The part " + key + " has changed or is gone. Nothing was stored; begin again.");
  }
}
