package io.kittenfs.kv.past;

import io.kittenfs.api.VersionEntry;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.keys.ClusterKeys;
import io.kittenfs.keys.KeyListing;
import io.kittenfs.keys.ReadOptions;
import io.kittenfs.keys.ReadSource;
import io.kittenfs.keys.Value;
import io.kittenfs.keys.ValueInfo;
import io.kittenfs.model.Key;
import io.kittenfs.model.ListScope;
import io.kittenfs.model.VersionId;
import io.kittenfs.model.bucket.ClusterSettings;
import io.kittenfs.model.bucket.Versioning;
import io.kittenfs.model.history.Gap;
import io.kittenfs.model.history.PastBucket;
import io.kittenfs.wire.ListedKey;
import io.kittenfs.wire.VersionsOfKey;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Reads a bucket as it was at a past time. An object that its history no longer has causes the
 * error GONE, and is never silently left out. Thread-safe.
 */
record PastObjects(ClusterKeys keys, PastBucket past, Supplier<ClusterSettings> rules) {
  private static final int MAX_ENTRIES_PER_GAP_CHECK = 1_001;

  Optional<Value> get(Key keyInPastBucket, ReadOptions options) {
    Key key = Key.of(past.toRealKey(keyInPastBucket.text()));
    if (options.source() instanceof ReadSource.Held
        || (options.source() instanceof ReadSource.Version version
            && version.id().filter(id -> !id.isNull()).isPresent())) {
      throw past.readOnlyError();
    }
    Optional<VersionEntry> then =
        keys.list(ListScope.ofKeyAt(key, past.time()), Optional.empty(), 1)
            .next()
            .map(PastObjects::entryOf);
    if (then.isEmpty()) {
      requireNoGap(key.text(), gap -> gap.concerns(key.text()));
      return Optional.empty();
    }
    // Values kept for undo are read only in a bucket without versioning, because only there has the
    // access check required the right to read them.
    boolean withUndo = rules.get().ofBucket(past.bucket()).versioning() == Versioning.OFF;
    Value value =
        keys.get(
                key,
                options.withSource(
                    new ReadSource.Version(
                        Optional.of(VersionId.of(then.get().version())), withUndo)))
            // A delete marker is not the wanted value: a stored marker that follows a saved version
            // can have the same id as a kept value.
            .filter(found -> !found.info().isMarker())
            .orElseThrow(() ->
                goneError(
                    "The bucket keeps no version of kv:"
                        + key
                        + " from that time. An admin's kittenfs cp --at also reads what undo keeps."));
    ValueInfo info = value.info();
    return Optional.of(
        new Value(
            new ValueInfo(
                then.get().value().etag(),
                info.modified(),
                Optional.empty(),
                info.fields().withoutLock(),
                info.size(),
                info.digest(),
                Optional.empty()),
            value.range(),
            value.content(),
            value.isRemote()));
  }

  /**
   * Lists the objects that the bucket had at the past time. The history is checked for gaps after
   * each batch of entries is read, so that entries removed during the listing are not silently
   * missed.
   */
  KeyListing list(ListScope scope, Optional<Key> after, int atMost) {
    if (scope.kind() != ListScope.Kind.PRESENT) {
      throw past.readOnlyError();
    }
    String folder = past.name() + "/";
    if (after
        .filter(key -> !key.text().startsWith(folder) && key.compareTo(Key.of(folder)) > 0)
        .isPresent()) {
      return Optional::empty;
    }
    String prefix = past.toRealKey(scope.prefix());
    int step = Math.max(1, Math.min(atMost, MAX_ENTRIES_PER_GAP_CHECK));
    KeyListing listing =
        keys.list(
            new ListScope(prefix, scope.delimiter()).at(past.time()),
            after
                .filter(key -> key.text().startsWith(folder))
                .map(key -> Key.of(past.toRealKey(key.text()))),
            atMost);
    Deque<Optional<ListedKey>> checked = new ArrayDeque<>();
    return () -> {
      if (checked.isEmpty()) {
        do {
          checked.add(listing.next().map(this::inPastBucket));
        } while (checked.size() < step && checked.getLast().isPresent());
        requireNoGap(prefix, any -> true);
      }
      return checked.remove();
    };
  }

  private ListedKey inPastBucket(ListedKey listed) {
    Key name = past.inPastBucket(listed.key());
    return listed.isPrefix()
        ? ListedKey.ofPrefix(name)
        : ListedKey.renamed(name, entryOf(listed).value());
  }

  private static VersionEntry entryOf(ListedKey listed) {
    VersionEntry entry = VersionsOfKey.of(listed).versions().get(0);
    if (entry.value() == null) {
      throw goneError("The object kv:" + entry.key() + " of that time is no longer kept.");
    }
    return entry;
  }

  private void requireNoGap(String prefix, Predicate<Gap> isRelevant) {
    new HistoryGaps(keys, rules)
        .gapsAtTime(prefix, past.time()).stream()
            .filter(isRelevant)
            .max(Comparator.comparing(Gap::to))
            .ifPresent(gap -> {
              throw goneError(
                  "Objects of that time may be missing, because the history of kv:%s is incomplete until %s."
                      .formatted(gap.prefix(), gap.to()));
            });
  }

  private static KittenException goneError(String why) {
    return new KittenException(ErrorCode.GONE, why + " kittenfs ls --at lists what is left.");
  }
}
