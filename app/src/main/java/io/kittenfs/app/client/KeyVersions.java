package io.kittenfs.app.client;

import io.kittenfs.api.ListingEntry;
import io.kittenfs.api.VersionEntry;
import io.kittenfs.api.internal.VersionPage;
import io.kittenfs.client.internal.Call;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.wire.KvProtocol;
import java.io.IOException;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The present values of keys, and their histories. Each list is in the order of its keys. */
public record KeyVersions(RemoteKeys keys) {
  static final String LOST = "its value of that time is no longer kept";
  private static final String DELETED = "deleted";

  /** A question about keys, which must be asked in ascending order. */
  @FunctionalInterface
  public interface Question {
    boolean holdsFor(String key) throws IOException;
  }

  Sequence<ListingEntry> present(String prefix) {
    return visitor -> keys.list(prefix, Map.of(), visitor);
  }

  /** The kept values of keys that do not exist. */
  Sequence<ListingEntry> deleted(String prefix) {
    return visitor -> keys.list(prefix, Map.of(DELETED, "true"), visitor);
  }

  /** The kept values of all keys. */
  Sequence<ListingEntry> kept(String prefix) {
    return visitor -> keys.list(prefix, Map.of(DELETED, "all"), visitor);
  }

  /**
   * The pages of a list of histories.
   *
   * @param parameters further query parameters
   */
  Sequence<VersionPage> pages(String prefix, Map<String, String> parameters) {
    Call first =
        Call.of("GET", KvProtocol.VERSIONS)
            .with("prefix", prefix)
            .with("limit", RemoteKeys.PAGE)
            .withAll(parameters);
    return pages(first);
  }

  private Sequence<VersionPage> pages(Call first) {
    return visitor -> {
      Optional<Map<String, String>> place = Optional.of(Map.of());
      while (place.isPresent()) {
        VersionPage page = read(first.withAll(place.get()));
        visitor.visit(page);
        place = page.following();
      }
    };
  }

  /** The entries of such a list. */
  public Sequence<VersionEntry> history(String prefix, Map<String, String> parameters) {
    return entries(pages(prefix, parameters));
  }

  /** Those of one key. */
  public Sequence<VersionEntry> historyOf(String key) {
    return entries(
        pages(Call.of("GET", KvProtocol.VERSIONS).with("key", key).with("limit", RemoteKeys.PAGE)));
  }

  private static Sequence<VersionEntry> entries(Sequence<VersionPage> pages) {
    return visitor ->
        pages.forEach(
            page -> {
              for (VersionEntry entry : page.versions()) {
                visitor.visit(entry);
              }
            });
  }

  /** Fails for a cluster that cannot list histories, before any work is done for it. */
  public void requireHistories(String prefix) throws IOException {
    VersionPage unused =
        read(
            Call.of("GET", KvProtocol.VERSIONS)
                .with("prefix", prefix)
                .with("former", true)
                .with("limit", 1));
  }

  private VersionPage read(Call call) throws IOException {
    try {
      return keys.read(call, VersionPage.class);
    } catch (CommandFailure e) {
      throw e.is(ErrorCode.NOT_FOUND)
          ? new CommandFailure(
              "The cluster of KITTEN_URL has no list of versions. If it runs a release before 1.1.0, upgrade it, or use the kittenfs of that release.")
          : e;
    }
  }

  /** Whether any key with a prefix has a value or a history. */
  boolean hasAny(String prefix) throws IOException {
    return !read(Call.of("GET", KvProtocol.VERSIONS).with("prefix", prefix).with("limit", 1))
        .versions()
        .isEmpty();
  }

  /** Finds the values that keys had at a time, and reports those that are no longer kept. */
  public RemoteKeys.Walker at(Instant time, FailureLog failures) {
    Map<String, String> then = Map.of("at", time.toString());
    return (key, reader) -> {
      Sequence.Visitor<VersionEntry> visitor =
          entry -> {
            if (entry.value() == null) {
              failures.add("kv:" + entry.key(), LOST);
            } else {
              reader.read(RemoteKeys.entry(entry.value(), entry.version()));
            }
          };
      if (!key.equals(RemoteKeys.folder(key))) {
        Optional<VersionEntry> itself = first(key, then);
        if (itself.isPresent()) {
          visitor.visit(itself.get());
        }
      }
      history(RemoteKeys.folder(key), then).forEach(visitor);
    };
  }

  /**
   * The id of the value that a key had at a time. Fails if it had none, or that is no longer kept.
   */
  public String idAt(String key, Instant time) throws IOException {
    VersionEntry then =
        first(key, Map.of("at", time.toString()))
            .orElseThrow(
                () ->
                    new CommandFailure(
                        "This key had no value at that time.", CommandFailure.NOT_FOUND));
    if (then.value() == null) {
      throw new CommandFailure("kv:" + ClientCommand.printable(key) + ": " + LOST);
    }
    return then.version();
  }

  /** The first entry of one key in a list. A token may be for the folder of that name alone. */
  Optional<VersionEntry> first(String key, Map<String, String> parameters) throws IOException {
    try {
      Call call =
          Call.of("GET", KvProtocol.VERSIONS)
              .with("prefix", key)
              .with("limit", 1)
              .withAll(parameters);
      return read(call).versions().stream().filter(entry -> entry.key().equals(key)).findAny();
    } catch (CommandFailure e) {
      if (e.is(ErrorCode.FORBIDDEN)) {
        return Optional.empty();
      }
      throw e;
    }
  }

  public static boolean isHeld(ListingEntry kept) {
    return kept.held() != null && kept.held();
  }

  /** Finds some of the present values. */
  public KeyLookup lookUpPresent(String prefix) {
    return new KeyLookup(keys, prefix, Map.of());
  }

  /**
   * Whether a key has a value that undo would not keep; in doubt, whether it has any. A token that
   * may not list finds none.
   */
  public Question isUnprotected(String prefix) throws IOException {
    KeyLookup present = lookUpPresent(prefix);
    return isUndoOff().orElse(true)
        ? key ->
            present
                .findIfAllowed(key)
                .filter(value -> value.version() == null || value.nullVersion() != null)
                .isPresent()
        : key -> false;
  }

  /** The value that undo would bring back for one key. */
  public Optional<ListingEntry> keptFor(String key) throws IOException {
    return keys.page(key, Optional.empty(), Map.of(DELETED, "all", "limit", "1")).keys().stream()
        .filter(first -> first.key().equals(key))
        .findAny();
  }

  /**
   * Whether the cluster says that it keeps nothing. A node does not report that to every token.
   * Empty if the node fails to answer now.
   */
  public Optional<Boolean> isUndoOff() throws IOException {
    try {
      return Optional.of(Objects.equals(keys.about().keepDeletedSeconds(), 0L));
    } catch (CommandFailure e) {
      return e.isTransient() || e.is(ErrorCode.INTERNAL) ? Optional.empty() : Optional.of(false);
    }
  }
}
