package io.kittenfs.model;

import io.kittenfs.error.PreconditionFailedException;
import java.util.List;
import java.util.Optional;

/**
 * A condition of a write, which is checked at the moment when the write is applied (RFC 9110,
 * sections 13.1.1 and 13.1.2).
 */
public sealed interface Precondition {

  /** Holds while the key has this entity tag. */
  static Precondition matching(String etag) {
    return new Matches(List.of(etag));
  }

  /** No condition: the write always applies. */
  record None() implements Precondition {}

  /** {@code If-None-Match: *}: applies only while the key does not exist. */
  record Absent() implements Precondition {}

  /** {@code If-Match: *}: applies only while the key exists. */
  record Present() implements Precondition {}

  /**
   * {@code If-Match}: applies only while the key's entity tag, quotes included, is one of these.
   */
  record Matches(List<String> etags) implements Precondition {
    /** Copies the list. */
    public Matches {
      etags = List.copyOf(etags);
    }
  }

  /** Whether a key with this current state may be written. */
  default boolean holds(Optional<Metadata> present) {
    if (this instanceof Absent) {
      return present.isEmpty();
    }
    if (this instanceof Present) {
      return present.isPresent();
    }
    if (this instanceof Matches matches) {
      return present.isPresent() && matches.etags().stream().anyMatch(present.get()::matchesEtag);
    }
    return true;
  }

  /**
   * Checks it against the present value of a key.
   *
   * @throws PreconditionFailedException when it does not hold
   */
  default void require(Optional<Metadata> present) {
    if (!holds(present)) {
      throw new PreconditionFailedException(present.map(Metadata::etag));
    }
  }
}
