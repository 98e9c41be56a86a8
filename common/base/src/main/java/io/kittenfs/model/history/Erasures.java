package io.kittenfs.model.history;

import io.kittenfs.model.Key;
import io.kittenfs.model.PartKey;
import io.kittenfs.model.Span;
import java.util.Optional;

/**
 * Records where and when undo has lost values because a disk needed the room. An ordinary {@link
 * Gap} cannot tell that from a deletion for good, or from an undo. So each erasure also leaves a
 * gap for its folder below {@link #PREFIX}, where no key has a history. Like all gaps, these are
 * merged when there are many, survive a restart, and move with the slots.
 */
public final class Erasures {
  public static final String PREFIX = PartKey.PREFIX + "erased/";

  private Erasures() {}

  /**
   * The record of an erased value.
   *
   * @param deleted a period that includes the time at which the value was deleted or replaced
   */
  public static Gap of(Key key, Span deleted) {
    return Gap.of(PREFIX + key.text().substring(0, key.text().lastIndexOf('/') + 1), deleted);
  }

  public static boolean isErasure(Gap gap) {
    return gap.prefix().startsWith(PREFIX);
  }

  /** The erased values below a prefix that a gap records, as a gap of their real folder. */
  public static Optional<Gap> below(String prefix, Gap gap) {
    return Optional.of(gap)
        .filter(Erasures::isErasure)
        .map(it -> new Gap(it.prefix().substring(PREFIX.length()), it.from(), it.to()))
        .flatMap(it -> it.restrictedToPrefix(prefix));
  }
}
