package io.kittenfs.wire;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.model.bucket.Usage;
import io.kittenfs.model.cluster.SlotRange;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A page with the usage of buckets in one group or in several, sorted by bucket name. Immutable.
 *
 * @param buckets the usage of each bucket that holds anything
 * @param next the name from which to ask for more; null after the last
 * @param reserved the quota reserved for writes in progress, only in the bucket whose name was
 *     requested as the start of the page
 * @param receiving the bytes of the bodies that are arriving for that bucket
 * @param slots the slots that the groups own
 * @param writeVersion the oldest version of the {@link io.kittenfs.model.bucket.WriteRules} that
 *     they obey
 * @param counted false while a group is still counting its existing objects, so the figures are too
 *     low
 */
public record UsagePage(
    SortedMap<String, Usage> buckets,
    String next,
    Usage reserved,
    @JsonSetter(nulls = Nulls.AS_EMPTY) long receiving,
    List<SlotRange> slots,
    long writeVersion,
    boolean counted) {
  /** The most buckets on a page. */
  public static final int MAX_BUCKETS = 1_000;

  /** The usage of a store that is in no cluster. */
  public static final UsagePage UNCOUNTED =
      new UsagePage(new TreeMap<>(), null, Usage.ZERO, 0, List.of(), 0, false);

  /** Copies the collections. */
  public UsagePage {
    buckets = Collections.unmodifiableSortedMap(new TreeMap<>(buckets));
    slots = List.copyOf(slots);
    Objects.requireNonNull(reserved, "reserved");
  }

  /**
   * Adds up the pages of different groups. The result ends where the shortest page ends, because
   * the sums for later buckets would be incomplete.
   */
  public static UsagePage sum(Collection<UsagePage> pages) {
    String next =
        pages.stream()
            .map(UsagePage::next)
            .filter(Objects::nonNull)
            .min(String::compareTo)
            .orElse(null);
    SortedMap<String, Usage> sums = new TreeMap<>();
    for (UsagePage page : pages) {
      (next == null ? page.buckets : page.buckets.headMap(next))
          .forEach((name, usage) -> sums.merge(name, usage, Usage::plus));
    }
    return new UsagePage(
        sums,
        next,
        pages.stream().map(UsagePage::reserved).reduce(Usage.ZERO, Usage::plus),
        pages.stream().mapToLong(UsagePage::receiving).sum(),
        pages.stream().flatMap(page -> page.slots.stream()).toList(),
        pages.stream().mapToLong(UsagePage::writeVersion).min().orElse(0),
        pages.stream().allMatch(UsagePage::counted));
  }

  /** The usage of a bucket, which must be within the range of this page. */
  public Usage of(String bucket) {
    return buckets.getOrDefault(bucket, Usage.ZERO);
  }

  /** Whether this page goes as far as a name. */
  public boolean extendsTo(String bucket) {
    return next == null || bucket.compareTo(next) < 0;
  }

  /** How many slots none of the groups owns, so that their keys are not included. */
  public int missingSlots() {
    return SlotRange.countMissingSlots(slots);
  }

  /** This page, unless groups are missing from its figures: that is refused with UNAVAILABLE. */
  public UsagePage requireAllSlots() {
    if (counted && missingSlots() > 0) {
      throw new KittenException(
          ErrorCode.UNAVAILABLE,
          "Some disks do not answer, so the usage of buckets is unknown. kittenfs status names them.");
    }
    return this;
  }
}
