package io.kittenfs.keys;

import io.kittenfs.wire.ListedKey;
import java.util.Optional;

/** Keys in order. One that exists all the time is returned exactly once. Used by one thread. */
@FunctionalInterface
public interface KeyListing {
  /**
   * The next key or prefix, or empty at the end.
   *
   * @throws io.kittenfs.error.KittenException UNAVAILABLE naming the group or worker whose keys are
   *     missing
   */
  Optional<ListedKey> next();
}
