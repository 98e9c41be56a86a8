package io.kittenfs.store.keys;

import io.kittenfs.store.Store;
import io.kittenfs.tasks.Openable;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Gives access to a store that may be closed and opened again while the node runs. Safe for use by
 * many threads.
 */
@FunctionalInterface
public interface StoreAccess {
  /**
   * Uses the store, which stays open until the use returns.
   *
   * @throws io.kittenfs.error.KittenException UNAVAILABLE while it is closed
   * @throws IOException what the use throws
   */
  void with(Openable.Use<Store> use) throws IOException;

  /** A function that works on an open store and returns a result. */
  @FunctionalInterface
  interface Call<R> {
    /** Uses the store, which stays open until this returns. */
    R with(Store store) throws IOException;
  }

  /** Runs a function on the store like {@link #with}, and returns its result. */
  default <R> R call(Call<R> call) throws IOException {
    AtomicReference<R> result = new AtomicReference<>();
    with(store -> result.set(call.with(store)));
    return result.get();
  }
}
