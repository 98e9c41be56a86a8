package io.kittenfs.model.bucket;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.google.common.collect.Lists;
import io.kittenfs.model.Span;
import io.kittenfs.model.history.Erasures;
import io.kittenfs.model.history.Gap;
import java.util.List;
import java.util.stream.Stream;

/**
 * The periods for which the key histories of one store are incomplete. Times are in milliseconds
 * since 1970. Immutable.
 *
 * @param founded when its cluster began; 0 if that is not recorded
 * @param completeFrom before this time, any key may have lost a value without a recorded gap
 * @param undoFrom the same limit as {@code completeFrom}, for keys outside the buckets with
 *     versions
 * @param ofRecoveries for each recovery of the group, the time from the last change in the
 *     surviving copy to the recovery. These gaps apply to all keys, whereas an entry of {@code
 *     gaps} with an empty prefix applies only to keys outside buckets
 */
public record StoreGaps(
    long founded,
    long completeFrom,
    long undoFrom,
    List<Gap> gaps,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Gap> ofRecoveries) {
  /** For a store that does not record gaps yet. */
  public static final StoreGaps UNKNOWN =
      new StoreGaps(0, Span.OPEN_END_MILLIS, 0, List.of(), List.of());

  /** Copies the lists. */
  public StoreGaps {
    gaps = List.copyOf(gaps);
    ofRecoveries = ofRecoveries == null ? List.of() : List.copyOf(ofRecoveries);
  }

  /** Splits the list of gaps, so that each part fits into a request and a command. */
  public List<StoreGaps> split(int maxGapsPerPart) {
    return gaps.isEmpty()
        ? List.of(this)
        : Lists.transform(
            Lists.partition(gaps, maxGapsPerPart),
            some -> new StoreGaps(founded, completeFrom, undoFrom, some, ofRecoveries));
  }

  /** Combines the gaps of this store with those of another. */
  public StoreGaps plus(StoreGaps other) {
    return new StoreGaps(
        Math.min(founded, other.founded),
        Math.max(completeFrom, other.completeFrom),
        Math.max(undoFrom, other.undoFrom),
        Stream.concat(gaps.stream(), other.gaps.stream()).distinct().toList(),
        Stream.concat(ofRecoveries.stream(), other.ofRecoveries.stream()).distinct().toList());
  }

  /** The folders below a prefix in which undo has lost values, with their times of deletion. */
  public List<Gap> erasuresUnder(String prefix) {
    return gaps.stream().flatMap(gap -> Erasures.below(prefix, gap).stream()).distinct().toList();
  }

  /**
   * All gaps in the history of the keys with a prefix. The time before the cluster was created
   * counts as a gap, except for the periods whose history was restored into the bucket from a
   * backup.
   */
  public List<Gap> gapsUnder(String prefix, BucketSettings bucket) {
    List<Gap> beforeFounding =
        bucket.get(Setting.RESTORED_GAPS).isEmpty()
            ? List.of(Gap.of("", new Span(0, founded)))
            : Lists.transform(
                bucket.get(Setting.RESTORED_GAPS),
                gap -> Gap.of(gap.prefix(), gap.span().before(founded)));
    return Stream.of(
            beforeFounding,
            List.of(Gap.of("", new Span(0, Math.max(completeFrom, undoFrom)))),
            ofRecoveries,
            gaps)
        .flatMap(List::stream)
        .filter(gap -> !Erasures.isErasure(gap))
        .flatMap(gap -> gap.restrictedToPrefix(prefix).stream())
        .distinct()
        .toList();
  }
}
