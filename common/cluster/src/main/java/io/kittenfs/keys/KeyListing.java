package io.kittenfs.keys;

import io.kittenfs.wire.ListedKey;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A listing of keys in order. A key that exists throughout the listing is returned exactly once.
 * Used by one thread.
 */
@FunctionalInterface
public interface KeyListing {
  /**
   * The next key or prefix, or empty at the end.
   *
   * @throws io.kittenfs.error.KittenException UNAVAILABLE naming the group or worker whose keys are
   *     missing
   */
  Optional<ListedKey> next();

  /** The remaining keys and prefixes, fetched lazily. */
  default Stream<ListedKey> stream() {
    return Stream.generate(this::next).takeWhile(Optional::isPresent).map(Optional::orElseThrow);
  }
}
