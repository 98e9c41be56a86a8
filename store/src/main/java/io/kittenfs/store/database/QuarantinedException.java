package io.kittenfs.store.database;

import io.kittenfs.store.transfer.StoreResync;
import java.io.IOException;

/**
 * Thrown when a store differs from its other copies. It cannot be used until {@link StoreResync}
 * has replaced it.
 */
public final class QuarantinedException extends IOException {
  private static final long serialVersionUID = 1L;

  /**
   * @param why the reason, in words
   */
  QuarantinedException(String why) {
    super(why);
  }
}
