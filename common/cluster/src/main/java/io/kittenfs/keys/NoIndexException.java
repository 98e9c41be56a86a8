package io.kittenfs.keys;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;

/**
 * A list of uploads cannot be made yet, because a group is still building its index. Its code,
 * INTERNAL, ends the listing at once, since no other member could answer.
 */
public final class NoIndexException extends KittenException {

  private static final long serialVersionUID = 1L;

  /** Wraps the refusal of a group. */
  public NoIndexException(KittenException refusal) {
    super(ErrorCode.INTERNAL, refusal.getMessage(), refusal);
  }
}
