package io.kittenfs.model.bucket;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.google.common.collect.Lists;
import io.kittenfs.model.Span;
import io.kittenfs.model.history.Gap;
import java.util.List;
import java.util.stream.Stream;

/**
 * What the histories of one store lack. Times are in milliseconds since 1970. Immutable.
 *
 * @param founded when its cluster began; 0 if it is older than format 6
 * @param completeFrom before this, any key may have had a value that is gone without a gap
 * @param undoFrom as {@code completeFrom}, for keys outside the buckets with versions
 * @param ofRecoveries from the last change of a surviving copy to its recovery; these concern all
 *     keys, whereas one of {@code gaps} without a prefix concerns no bucket
 */
public record StoreGaps(
    long founded,
    long completeFrom,
    long undoFrom,
    List<Gap> gaps,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Gap> ofRecoveries) {
  /** For a store that does not record gaps yet. */
  public static final StoreGaps UNKNOWN = new StoreGaps(0, Span.OPEN, 0, List.of(), List.of());

  /** Copies the lists. */
  public StoreGaps {
    gaps = List.copyOf(gaps);
    ofRecoveries = ofRecoveries == null ? List.of() : List.copyOf(ofRecoveries);
  }

  /** Splits the list of gaps, so that each part fits into a request and a command. */
  public List<StoreGaps> parts(int size) {
    return gaps.isEmpty()
        ? List.of(this)
        : Lists.transform(
            Lists.partition(gaps, size),
            some -> new StoreGaps(founded, completeFrom, undoFrom, some, ofRecoveries));
  }

  /** What this store and another one lack together. */
  public StoreGaps plus(StoreGaps other) {
    return new StoreGaps(
        Math.min(founded, other.founded),
        Math.max(completeFrom, other.completeFrom),
        Math.max(undoFrom, other.undoFrom),
        Stream.concat(gaps.stream(), other.gaps.stream()).distinct().toList(),
        Stream.concat(ofRecoveries.stream(), other.ofRecoveries.stream()).distinct().toList());
  }

  /**
   * All gaps of the keys with a prefix. The time before the cluster began is a gap, except as far
   * as a restore has brought the history of their bucket.
   */
  public List<Gap> below(String prefix, BucketSettings bucket) {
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
        .flatMap(gap -> gap.below(prefix).stream())
        .distinct()
        .toList();
  }
}
