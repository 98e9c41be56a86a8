package io.kittenfs.keys;

import com.google.common.collect.Iterators;
import com.google.common.collect.Lists;
import com.google.common.collect.PeekingIterator;
import io.kittenfs.api.ListingEntry;
import io.kittenfs.api.VersionEntry;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.Query;
import io.kittenfs.model.Key;
import io.kittenfs.model.ListScope;
import io.kittenfs.model.Precondition;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.model.VersionId;
import io.kittenfs.model.bucket.ClusterSettings;
import io.kittenfs.model.bucket.LifecycleRule;
import io.kittenfs.model.history.Removal;
import io.kittenfs.model.history.SkippedTime;
import io.kittenfs.wire.DueTotals;
import io.kittenfs.wire.ListedKey;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Finds the objects, versions and delete markers that a lifecycle rule removes at a given time. A
 * removal may run long after the scan, so it has a condition with each fact that made it due.
 *
 * @param skipped the times over which the clock has jumped, which do not count towards any age
 * @param keepDeleted how long a version is kept after a token with the right safe_write has deleted
 *     or replaced it
 */
public record DueRemovals(
    ClusterKeys keys, LifecycleRule rule, Instant now, SkippedTime skipped, Duration keepDeleted) {
  /**
   * A removal that is due, with the value that it removes.
   *
   * @param value null for a delete marker
   */
  public record DueRemoval(KeyCall call, ListingEntry value) {}

  /** Steps through a listing, one entry at a time. Used by one thread. */
  @FunctionalInterface
  public interface RemovalScan {
    /**
     * Reads the next entry and adds the removals that are due for it. Returns false at the end of
     * the listing.
     */
    boolean addNext(List<DueRemoval> due) throws IOException;
  }

  /** Counts what is due, and removes nothing. */
  public DueTotals count() throws IOException {
    Set<String> examples = new LinkedHashSet<>();
    LongSummaryStatistics objects =
        rule.deletesKeys() ? sizes(scanCurrentValues(), examples) : new LongSummaryStatistics();
    LongSummaryStatistics old =
        rule.removesOldVersions()
            ? sizes(scanOldVersions(), examples)
            : new LongSummaryStatistics();
    return new DueTotals(
        objects.getCount(), objects.getSum(), old.getCount(), old.getSum(), List.copyOf(examples));
  }

  private static LongSummaryStatistics sizes(RemovalScan scan, Set<String> examples)
      throws IOException {
    LongSummaryStatistics sizes = new LongSummaryStatistics();
    List<DueRemoval> due = new ArrayList<>();
    while (scan.addNext(due)) {
      due.stream()
          .map(DueRemoval::value)
          .filter(Objects::nonNull)
          .forEach(value -> {
            sizes.accept(value.size());
            if (examples.size() < DueTotals.MAX_KEYS) {
              examples.add(value.key());
            }
          });
      due.clear();
    }
    return sizes;
  }

  /** The deletions of current values that are due. */
  public RemovalScan scanCurrentValues() {
    KeyListing listing =
        keys.list(ListScope.of(rule.prefix()), Optional.empty(), Integer.MAX_VALUE);
    List<ListingEntry> oldEnough = new ArrayList<>();
    return due -> {
      Optional<ListedKey> key = listing.next();
      if (key.isPresent()) {
        ListingEntry value = key.get().entry();
        if (isOldEnough(value.modifiedAt()) && rule.appliesToSize(value.size())) {
          oldEnough.add(value);
        }
      }
      if (key.isEmpty() || oldEnough.size() == ClusterKeys.KEYS_PER_BATCH) {
        due.addAll(deletionsOf(oldEnough));
        oldEnough.clear();
      }
      return key.isPresent();
    };
  }

  private boolean isOldEnough(Instant since) {
    return skipped.hasEnded(since, rule.expiryOfValue(since), now);
  }

  /**
   * Returns the deletions of the candidates that have the tags of the rule, and have arrived long
   * enough ago. A listing shows neither, so this reads all candidates in one batch.
   */
  private List<DueRemoval> deletionsOf(List<ListingEntry> candidates) {
    Map<Key, KeyOutcome> values =
        candidates.isEmpty()
            ? Map.of()
            : keys.headAll(Lists.transform(candidates, value -> Key.of(value.key())));
    List<DueRemoval> deletions = new ArrayList<>();
    for (ListingEntry value : candidates) {
      Key key = Key.of(value.key());
      Optional<RepresentationFields> fields = values.get(key).foundInfo().map(ValueInfo::fields);
      Optional<String> tags =
          fields.flatMap(RepresentationFields::tags).filter(any -> !rule.tags().isEmpty());
      if (fields.filter(it -> isOldEnough(it.arrival(value.modifiedAt()))).isPresent()
          && hasTags(rule, tags)) {
        ChangeOptions unchanged =
            (rule.allVersions()
                    ? ChangeOptions.BY_RULE_FOR_ALL_VERSIONS
                    : ChangeOptions.BY_LIFECYCLE_RULE)
                .when(new Precondition.AsScanned(value.etag(), tags.orElse(null)));
        deletions.add(new DueRemoval(new KeyCall.Delete(key, unchanged, false), value));
      }
    }
    return deletions;
  }

  /**
   * The rule that deletes a present value first. Empty if none does, or if that depends on a size
   * that is unknown.
   *
   * @param arrival when the value came to its key
   * @param size negative if it is unknown
   */
  public static Optional<LifecycleRule> firstRuleToDelete(
      ClusterSettings settings, Key key, Instant arrival, RepresentationFields fields, long size) {
    return firstRuleToDelete(
        settings, key.text(), arrival, rule -> hasTags(rule, fields.tags()), size);
  }

  /** The same among the rules whose tags pass a test, for a value whose tags are unknown. */
  public static Optional<LifecycleRule> firstRuleToDelete(
      ClusterSettings settings,
      String key,
      Instant arrival,
      Predicate<LifecycleRule> matchesTags,
      long size) {
    return settings.of(key).lifecycleRules().stream()
        .filter(rule -> rule.isActive() && rule.deletesKeys() && key.startsWith(rule.prefix()))
        .filter(matchesTags)
        .filter(rule -> size < 0 || rule.appliesToSize(size))
        .min(Comparator.comparing(rule -> rule.expiryOfValue(arrival)))
        .filter(rule -> size >= 0 || !rule.filtersBySize());
  }

  /**
   * Whether a value has the tags that a rule asks for.
   *
   * @param encodedTags the value's tags, as a query string
   */
  public static boolean hasTags(LifecycleRule rule, Optional<String> encodedTags) {
    if (rule.tags().isEmpty()) {
      return true;
    }
    Map<String, String> tags = new HashMap<>();
    try {
      new Query(encodedTags.orElse("")).forEach(tags::put);
    } catch (KittenException e) {
      // A client of /kv has stored something else in that field.
      return false;
    }
    return tags.entrySet().containsAll(rule.tags().entrySet());
  }

  /** The permanent removals of old versions and delete markers that are due. */
  public RemovalScan scanOldVersions() {
    return new OldVersionScan(
        new VersionListing(
                keys,
                ListScope.of(rule.prefix())
                    .withKind(
                        rule.tags().isEmpty() ? ListScope.Kind.VERSIONS : ListScope.Kind.HISTORY))
            .stream()
                .filter(item -> item.entry().orElseThrow().kind() != VersionEntry.Kind.UNDO)
                .iterator());
  }

  private final class OldVersionScan implements RemovalScan {
    private final PeekingIterator<VersionListing.Item> entries;

    /** The previous entry, if it belongs to the same key as the next entry. */
    private Optional<VersionEntry> newerEntryOfKey = Optional.empty();

    /**
     * The delete marker that is the newest entry of the current key, as long as all versions below
     * it are due.
     */
    private Optional<VersionEntry> marker = Optional.empty();

    /** The delete marker that is the newest entry of the current key, if all below it expire. */
    private Optional<VersionEntry> endOfKey = Optional.empty();

    private int olderVersionCount;

    OldVersionScan(Iterator<VersionListing.Item> all) {
      this.entries = Iterators.peekingIterator(all);
    }

    @Override
    public boolean addNext(List<DueRemoval> due) {
      if (!entries.hasNext()) {
        return false;
      }
      VersionListing.Item item = entries.next();
      VersionEntry entry = item.entry().orElseThrow();
      if (newerEntryOfKey.isEmpty()) {
        marker = Optional.of(entry).filter(top -> top.kind() == VersionEntry.Kind.MARKER);
        endOfKey = marker.filter(this::endsAllVersions);
        olderVersionCount = 0;
      } else {
        olderVersionCount++;
        Optional<Precondition> condition = conditionIfDue(item, newerEntryOfKey.get());
        condition.ifPresent(it -> due.add(removal(entry, it)));
        marker = marker.filter(any -> condition.isPresent());
      }
      newerEntryOfKey =
          Optional.of(entry)
              .filter(any -> entries.hasNext() && entries.peek().name().equals(entry.key()));
      if (newerEntryOfKey.isEmpty()) {
        marker
            .filter(alone -> endOfKey.isPresent() || isExpired(alone))
            .ifPresent(alone -> due.add(removal(alone, new Precondition.None())));
      }
      return true;
    }

    private boolean endsAllVersions(VersionEntry newestMarker) {
      Instant deleted = newestMarker.storedAt();
      return (rule.allVersions()
              && ChangeOptions.BY_RULE_FOR_ALL_VERSIONS.author().equals(newestMarker.storedBy()))
          || (rule.deletedDays() > 0
              && skipped.hasEnded(deleted, rule.expiryOfDeletedKey(deleted), now));
    }

    /** The condition for the removal of an old entry; empty if the entry stays. */
    private Optional<Precondition> conditionIfDue(
        VersionListing.Item item, VersionEntry successor) {
      VersionEntry old = item.entry().orElseThrow();
      // A marker does not record when it was replaced.
      Instant ended = old.kind() == VersionEntry.Kind.MARKER ? successor.storedAt() : old.endedAt();
      boolean isDueByItself =
          rule.removesOldVersions()
              && olderVersionCount > rule.newerVersions()
              && (rule.noncurrentDays() == 0
                  || skipped.hasEnded(ended, rule.expiryOfOldVersion(ended), now))
              && isSelected(item);
      if ((!isDueByItself && endOfKey.isEmpty()) || isProtected(old, ended)) {
        return Optional.empty();
      }
      // A delete marker needs no condition. It has no content, and the owner of its key keeps it if
      // it hides a version.
      return Optional.of(
          old.value() == null
              ? new Precondition.None()
              : new Precondition.AsScanned(
                  old.value().etag(),
                  tagsOf(item).orElse(null),
                  ended.toEpochMilli(),
                  endOfKey.isPresent() ? 1 : rule.newerVersions() + 1,
                  endOfKey.map(top -> VersionId.of(top.version()).value()).orElse(0L)));
    }

    private boolean isSelected(VersionListing.Item item) {
      ListingEntry value = item.entry().orElseThrow().value();
      return !rule.filtersByTagsOrSize()
          || (value != null && rule.appliesToSize(value.size()) && hasTags(rule, tagsOf(item)));
    }

    private Optional<String> tagsOf(VersionListing.Item item) {
      return item.details().map(it -> it.fields().get(RepresentationFields.TAGS));
    }

    /**
     * The owner of the key enforces object locks and holds, with a clock that errs towards keeping
     * a version. Checking them here only saves calls that the owner would refuse.
     */
    private boolean isProtected(VersionEntry old, Instant ended) {
      return ListedKey.lockOf(old).isHeld()
          || ListedKey.lockOf(old).periodAt(now).isPresent()
          || (old.held() && now.isBefore(ended.plus(keepDeleted)));
    }

    /**
     * Whether the rule removes a delete marker that has no versions left below it. As in AWS S3, a
     * rule that deletes keys also removes such markers.
     */
    private boolean isExpired(VersionEntry loneDeleteMarker) {
      return rule.expiredMarkers()
          || (rule.deletesKeys()
              && !rule.filtersByTagsOrSize()
              && isOldEnough(loneDeleteMarker.storedAt()));
    }

    private DueRemoval removal(VersionEntry entry, Precondition condition) {
      return new DueRemoval(
          new KeyCall.Delete(
              Key.of(entry.key()),
              ChangeOptions.BY_LIFECYCLE_RULE.when(condition),
              Removal.ofOldVersion(VersionId.of(entry.version()))),
          entry.value());
    }
  }
}
