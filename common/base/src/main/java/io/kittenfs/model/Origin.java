package io.kittenfs.model;

import com.google.common.collect.Sets;
import java.util.Set;

/**
 * The place of a value in the history of its key. Immutable.
 *
 * @param born the version at which it became the present value; 0 if that is its version now
 * @param storedBy names the token that stored it; empty if that is unknown
 * @param endedBy the same for the token that deleted or replaced it
 */
public record Origin(long born, Set<Trait> traits, String storedBy, String endedBy) {
  /** That of all values of earlier releases. */
  public static final Origin NONE = new Origin(0, Set.of(), "", "");

  /** What a value may be. */
  public enum Trait {
    /** A version with an id of its own, unlike the version {@code null}. */
    HAS_ID,
    /** No value, but the record of a deletion. */
    MARKER,
    /** Undo has moved it here from the values that were kept or held. */
    RESTORED,
    /** A token with the right safe_write has deleted or replaced it. */
    HELD
  }

  /** Copies the set. */
  public Origin {
    traits = Sets.immutableEnumSet(traits);
  }

  /** Whether it has this trait. */
  public boolean is(Trait trait) {
    return traits.contains(trait);
  }

  /** The same with or without a trait. */
  public Origin with(Trait trait, boolean hasIt) {
    Set<Trait> one = Set.of(trait);
    return new Origin(
        born, hasIt ? Sets.union(traits, one) : Sets.difference(traits, one), storedBy, endedBy);
  }
}
