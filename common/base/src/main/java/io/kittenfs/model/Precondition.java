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

  /**
   * Applies only while a value is as a lifecycle rule has found it, in every fact by which the rule
   * has selected it. It waits for the end of a rolling upgrade, and no client can send it.
   *
   * @param etag stands for the value's size and age
   * @param tags as {@link RepresentationFields#TAGS}; null if the rule has not read them
   * @param endedMillis an old version must have been replaced or deleted by this time
   * @param newerVersions an old version must have at least this many versions above it, the newest
   *     one included
   * @param markerId the id of the delete marker that must be the newest entry of the key; 0 if the
   *     rule does not depend on one
   */
  record AsScanned(String etag, String tags, long endedMillis, int newerVersions, long markerId)
      implements Precondition {
    /** The condition for a present value. */
    public AsScanned(String etag, String tags) {
      this(etag, tags, 0, 0, 0);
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
    if (this instanceof AsScanned scanned) {
      return present
          .filter(value -> value.etag().equals(scanned.etag()))
          .filter(value ->
              scanned.tags() == null || value.fields().tags().orElse("").equals(scanned.tags()))
          .isPresent();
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
