package io.kittenfs.commands.selection;

import io.kittenfs.api.ListingEntry;
import io.kittenfs.api.VersionEntry;
import io.kittenfs.client.internal.Call;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.commands.Sequence;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.wire.HistoryPage;
import io.kittenfs.wire.KvProtocol;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Queries the current values of keys and their histories (old versions, delete markers and values
 * kept for undo). Each listing is sorted by key.
 */
public record KeyVersions(RemoteKeys keys) {

  private static final String DELETED = "deleted";

  /** A predicate on keys, which must be tested in ascending order. */
  @FunctionalInterface
  public interface KeyPredicate {
    boolean holdsFor(String key) throws IOException;
  }

  /**
   * The pages of a list of histories.
   *
   * @param parameters further query parameters
   */
  public Sequence<HistoryPage> pages(String prefix, Map<String, String> parameters) {
    return pages(firstCall(prefix, parameters));
  }

  public static Call firstCall(String prefix, Map<String, String> parameters) {
    return Call.of("GET", KvProtocol.VERSIONS_ROUTE)
        .with("prefix", prefix)
        .with("limit", RemoteKeys.PAGE_SIZE)
        .withAll(parameters);
  }

  /** The pages of the list that this request begins. */
  public Sequence<HistoryPage> pages(Call firstPageCall) {
    return visitor -> {
      for (Pages pages = new Pages(keys, firstPageCall); pages.hasNext(); ) {
        visitor.visit(pages.next());
      }
    };
  }

  /** Reads a list of histories, one page at a time. Not thread-safe. */
  public static final class Pages {
    private final RemoteKeys keys;
    private final Call firstPage;
    private Optional<Map<String, String>> place = Optional.of(Map.of());

    public Pages(RemoteKeys keys, Call firstPage) {
      this.keys = keys;
      this.firstPage = firstPage;
    }

    public boolean hasNext() {
      return place.isPresent();
    }

    public HistoryPage next() throws IOException {
      HistoryPage page = keys.askForPage(firstPage.withAll(place.orElseThrow()), HistoryPage.class);
      place = page.nextPageParameters();
      return page;
    }
  }

  /** The entries of the histories of all keys with a prefix. */
  public Sequence<VersionEntry> history(String prefix, Map<String, String> parameters) {
    return entries(pages(prefix, parameters));
  }

  /** The entries of the history of one key. */
  public Sequence<VersionEntry> historyOf(String key) {
    return entries(pages(firstCallOf(key)));
  }

  public static Call firstCallOf(String key) {
    return Call.of("GET", KvProtocol.VERSIONS_ROUTE)
        .with("key", key)
        .with("limit", RemoteKeys.PAGE_SIZE);
  }

  private static Sequence<VersionEntry> entries(Sequence<HistoryPage> pages) {
    return visitor ->
        pages.forEach(page -> {
          for (VersionEntry entry : page.versions()) {
            visitor.visit(entry);
          }
        });
  }

  /** Fails if the histories cannot be listed now, as while a disk does not answer. */
  public void requireHistories(String prefix) throws IOException {
    var _ =
        read(
            Call.of("GET", KvProtocol.VERSIONS_ROUTE)
                .with("prefix", prefix)
                .with("former", true)
                .with("limit", 1));
  }

  HistoryPage read(Call call) throws IOException {
    return keys.askForPage(call, HistoryPage.class);
  }

  /** Whether any key with a prefix has a value or a history. */
  public boolean hasAny(String prefix) throws IOException {
    return !read(Call.of("GET", KvProtocol.VERSIONS_ROUTE).with("prefix", prefix).with("limit", 1))
        .versions()
        .isEmpty();
  }

  /** Whether an entry below a prefix meets a condition. Lists only up to the first that does. */
  public boolean hasAny(String prefix, Predicate<VersionEntry> condition) throws IOException {
    for (Pages pages = new Pages(keys, firstCall(prefix, Map.of())); pages.hasNext(); ) {
      if (pages.next().versions().stream().anyMatch(condition)) {
        return true;
      }
    }
    return false;
  }

  /**
   * The first entry of one key in a list of histories. Empty also if the token may list only the
   * folder of that name.
   */
  public Optional<VersionEntry> firstEntry(String key, Map<String, String> parameters)
      throws IOException {
    return firstPage(key, parameters).flatMap(page -> entryOf(key, page));
  }

  static Optional<VersionEntry> entryOf(String key, HistoryPage page) {
    return page.versions().stream().filter(entry -> entry.key().equals(key)).findAny();
  }

  /** A page that begins with a key, if that is listed. Empty if the token may not list it. */
  public Optional<HistoryPage> firstPage(String key, Map<String, String> parameters)
      throws IOException {
    try {
      Call call =
          Call.of("GET", KvProtocol.VERSIONS_ROUTE)
              .with("prefix", key)
              .with("limit", 1)
              .withAll(parameters);
      return Optional.of(read(call));
    } catch (CommandFailure e) {
      if (e.hasStatusOf(ErrorCode.FORBIDDEN)) {
        return Optional.empty();
      }
      throw e;
    }
  }

  public static boolean isHeld(ListingEntry formerValue) {
    return formerValue.held() != null && formerValue.held();
  }

  /** Looks up present values in key order. */
  public KeyLookup lookUpPresent(String prefix) {
    return new KeyLookup(keys, prefix, Map.of());
  }

  /**
   * Tests whether a key has a value that no old version would keep after it is replaced. For a
   * token that may not list, the test is false.
   */
  public KeyPredicate hasUnversionedValue(String prefix) {
    KeyLookup present = lookUpPresent(prefix);
    return key ->
        present
            .findIfAllowed(key)
            .filter(value -> value.version() == null || value.nullVersion() != null)
            .isPresent();
  }

  /** The value that undo would bring back for one key. */
  public Optional<ListingEntry> undoValueOf(String key) throws IOException {
    return keys.page(key, Optional.empty(), Map.of(DELETED, "all", "limit", "1")).keys().stream()
        .filter(first -> first.key().equals(key))
        .findAny();
  }
}
