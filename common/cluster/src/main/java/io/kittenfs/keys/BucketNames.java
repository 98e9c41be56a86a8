package io.kittenfs.keys;

import com.google.common.collect.Iterables;
import io.kittenfs.model.BucketName;
import io.kittenfs.model.InternalKeys;
import io.kittenfs.model.Key;
import io.kittenfs.model.ListScope;
import io.kittenfs.wire.ListedKey;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Lists the buckets of a {@link BucketDirectory}. A page reads only about as many buckets as it
 * returns.
 *
 * @param declared the buckets that exist through settings or flags, even without any key
 */
record BucketNames(ClusterKeys keys, NavigableSet<String> declared) {
  /**
   * The buckets that a page asks for.
   *
   * @param count how many of them are needed, from the first on
   */
  private record NameRange(String prefix, String after, int count) {

    boolean has(String name) {
      return name.startsWith(prefix) && name.compareTo(after) > 0;
    }

    /**
     * The key after which to start a listing whose keys are {@code place} followed by a bucket
     * name.
     */
    Optional<Key> startIn(String place) {
      String start = place + after;
      return after.isEmpty() || !Key.isWithinMaxLength(start)
          ? Optional.empty()
          : Optional.of(Key.of(start));
    }
  }

  /**
   * Returns up to {@code count} buckets whose names start with {@code prefix} and sort after {@code
   * afterName}, each with its creation time. Implements {@link BucketDirectory#list}.
   */
  NavigableMap<String, Instant> list(
      List<String> allowedPrefixes, String prefix, String afterName, int count) throws IOException {
    NavigableMap<String, Instant> dates = new TreeMap<>();
    for (String start : allowedPrefixes.isEmpty() ? List.of("") : allowedPrefixes) {
      addAllowed(start, new NameRange(prefix, afterName, count), dates);
    }
    while (dates.size() > count) {
      dates.pollLastEntry();
    }
    return dates;
  }

  /**
   * Adds the buckets of the range that one of a token's prefixes, {@code allowedPrefix}, gives
   * access to.
   */
  private void addAllowed(String allowedPrefix, NameRange range, Map<String, Instant> creationTimes)
      throws IOException {
    int slash = allowedPrefix.indexOf('/');
    if (slash >= 0) {
      addOne(allowedPrefix.substring(0, slash), range, creationTimes);
    } else if (allowedPrefix.startsWith(range.prefix())) {
      addAll(new NameRange(allowedPrefix, range.after(), range.count()), creationTimes);
    } else if (range.prefix().startsWith(allowedPrefix)) {
      addAll(range, creationTimes);
    }
  }

  private void addOne(String name, NameRange range, Map<String, Instant> creationTimes)
      throws IOException {
    if (range.has(name) && BucketName.isValid(name)) {
      // The key that marks the bucket as created is listed instead of read, because a listing
      // returns its time in milliseconds, and a read only in seconds.
      Key mark = Key.of(InternalKeys.BUCKET_MARKER_PREFIX + name);
      Optional<ListedKey> first = keys.list(ListScope.of(mark.text()), Optional.empty(), 1).next();
      if (first.isPresent() && first.get().key().equals(mark)) {
        creationTimes.put(name, first.get().entry().modifiedAt());
      } else if (declared.contains(name) || keys.hasAny(ListScope.of(name + "/"))) {
        creationTimes.put(name, BucketDirectory.UNKNOWN_CREATION_TIME);
      }
    }
  }

  private void addAll(NameRange range, Map<String, Instant> creationTimes) throws IOException {
    if (range.prefix().contains("/")
        || !Key.isWithinMaxLength(InternalKeys.BUCKET_MARKER_PREFIX + range.prefix())) {
      return;
    }
    declared.tailSet(range.after(), false).stream()
        .filter(range::has)
        .filter(BucketName::isValid)
        .limit(range.count())
        .forEach(name -> creationTimes.putIfAbsent(name, BucketDirectory.UNKNOWN_CREATION_TIME));
    bucketsWithObjects(range)
        .forEach(name -> creationTimes.putIfAbsent(name, BucketDirectory.UNKNOWN_CREATION_TIME));
    String place = InternalKeys.BUCKET_MARKER_PREFIX;
    KeyListing created =
        keys.list(ListScope.of(place + range.prefix()), range.startIn(place), range.count());
    for (int count = 0; count < range.count(); ) {
      Optional<ListedKey> mark = created.next();
      if (mark.isEmpty()) {
        break;
      }
      String name = mark.get().key().text().substring(place.length());
      if (range.has(name)) {
        creationTimes.put(name, mark.get().entry().modifiedAt());
        count++;
      }
    }
  }

  /**
   * Returns the names of the first {@code count} buckets in the range that contain objects, and
   * possibly a few more, in any order.
   */
  private List<String> bucketsWithObjects(NameRange range) {
    List<String> names = new ArrayList<>();
    // One extra entry, because the listing starts with the folder of the previous page's last
    // bucket.
    KeyListing used =
        keys.list(new ListScope(range.prefix(), "/"), range.startIn(""), range.count() + 1);
    while (names.size() < range.count()) {
      Optional<ListedKey> folder = used.next();
      if (folder.isEmpty()) {
        return names;
      }
      String text = folder.get().key().text();
      String name = text.substring(0, text.length() - 1);
      if (folder.get().isPrefix() && BucketName.isValid(name) && range.has(name)) {
        names.add(name);
      }
    }
    // Folders and bucket names sort differently: the folder logs/ is listed after logs-1/ and
    // logs.1/, but the name logs comes first. So the listing may have stopped before such a
    // bucket, and each prefix of the last name is checked.
    String last = Iterables.getLast(names);
    for (int end = 1; end < last.length(); end++) {
      String name = last.substring(0, end);
      if (last.charAt(end) < '/'
          && BucketName.isValid(name)
          && range.has(name)
          && keys.hasAny(ListScope.of(name + "/"))) {
        names.add(name);
      }
    }
    return names;
  }
}
