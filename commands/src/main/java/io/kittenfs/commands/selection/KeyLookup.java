package io.kittenfs.commands.selection;

import com.google.common.base.Strings;
import com.google.common.collect.Comparators;
import io.kittenfs.api.ListingEntry;
import io.kittenfs.api.internal.KeyPage;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.model.Key;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Looks up keys in a listing of the cluster. The keys must be looked up in ascending order. The
 * parts of the listing between them are skipped, and the pages grow while each serves many lookups.
 * So the cost depends on the number of lookups, however long the listing is. Not thread-safe.
 */
public final class KeyLookup {

  /** The order of lists: that of the bytes in UTF-8. */
  public static final Comparator<String> ORDER = KeyLookup::compare;

  private static final int MIN_PAGE_ENTRIES = 8;
  private static final int ENTRIES_PER_LOOKUP = 16;

  private final RemoteKeys keys;
  private final String prefix;
  private final Map<String, String> parameters;
  private final Deque<ListingEntry> page = new ArrayDeque<>();

  /** Where the next page begins; empty after the last one. */
  private Optional<String> nextPageStart = Optional.of("");

  /** How many lookups the present page has served. */
  private int lookupsOnPage;

  /**
   * @param prefix of all keys that are asked for
   * @param parameters further query parameters of the list
   */
  KeyLookup(RemoteKeys keys, String prefix, Map<String, String> parameters) {
    this.keys = keys;
    this.prefix = prefix;
    this.parameters = parameters;
  }

  public Optional<ListingEntry> find(String key) throws IOException {
    if (!Key.isWithinMaxLength(key)) {
      return Optional.empty();
    }
    while (true) {
      while (!page.isEmpty() && compare(page.element().key(), key) < 0) {
        page.remove();
      }
      if (!page.isEmpty() || nextPageStart.isEmpty()) {
        lookupsOnPage++;
        return Optional.ofNullable(page.peek()).filter(entry -> entry.key().equals(key));
      }
      fetchPage(Comparators.max(nextPageStart.get(), keyShortlyBefore(key), ORDER));
    }
  }

  /**
   * Looks up a key like {@link #find}, but returns empty instead of failing if the token may not
   * list.
   */
  public Optional<ListingEntry> findIfAllowed(String key) throws IOException {
    try {
      return find(key);
    } catch (CommandFailure e) {
      if (!e.hasStatusOf(ErrorCode.FORBIDDEN)) {
        throw e;
      }
      nextPageStart = Optional.empty();
      return Optional.empty();
    }
  }

  private void fetchPage(String afterKey) throws IOException {
    Map<String, String> query = new HashMap<>(parameters);
    int limit =
        lookupsOnPage <= 1
            ? MIN_PAGE_ENTRIES
            : Math.min(RemoteKeys.PAGE_SIZE, lookupsOnPage * ENTRIES_PER_LOOKUP);
    query.put("limit", Integer.toString(limit));
    KeyPage fetched = keys.page(prefix, Optional.of(afterKey).filter(it -> !it.isEmpty()), query);
    page.addAll(fetched.keys());
    nextPageStart = Optional.ofNullable(fetched.next());
    lookupsOnPage = 0;
  }

  /**
   * Returns a key that sorts just before this one, so that a listing that starts after it reaches
   * this key almost at once. Returns an empty string if there is no such key.
   */
  private static String keyShortlyBefore(String key) {
    if (key.isEmpty()) {
      return key;
    }
    int last = key.codePointBefore(key.length());
    String start = key.substring(0, key.length() - Character.charCount(last));
    if (last == 0) {
      return start;
    }
    int previous = last - 1 == Character.MAX_SURROGATE ? Character.MIN_SURROGATE - 1 : last - 1;
    String lower = start + Character.toString(previous);
    String closer = lower + Character.toString(Character.MAX_CODE_POINT);
    return Key.isWithinMaxLength(closer) ? closer : lower;
  }

  private static int compare(String one, String other) {
    int same = Strings.commonPrefix(one, other).length();
    return same == one.length() || same == other.length()
        ? Integer.compare(one.length(), other.length())
        : Integer.compare(one.codePointAt(same), other.codePointAt(same));
  }
}
