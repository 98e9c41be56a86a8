package io.kittenfs.app.client;

import io.kittenfs.api.ListingEntry;
import io.kittenfs.error.ErrorCode;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The present values of keys, and those that undo keeps. Each list is in the order of its keys. */
public record KeyVersions(RemoteKeys keys) {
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

  /** The kept values that no later one displaces. */
  public Sequence<ListingEntry> held(String prefix) {
    return kept(prefix).filter(KeyVersions::isHeld);
  }

  static boolean isHeld(ListingEntry kept) {
    return kept.held() != null && kept.held();
  }

  /** Finds some of the present values. */
  public KeyLookup lookUpPresent(String prefix) {
    return new KeyLookup(keys, prefix, Map.of());
  }

  /** Finds some of the kept values. */
  KeyLookup lookUpKept(String prefix) {
    return new KeyLookup(keys, prefix, Map.of(DELETED, "all"));
  }

  /**
   * Whether a key has a value that undo would not keep; in doubt, whether it has any. A token that
   * may not list finds none.
   */
  public Question isUnprotected(String prefix) throws IOException {
    KeyLookup present = lookUpPresent(prefix);
    if (isUndoOff().orElse(true)) {
      return key -> present.findIfAllowed(key).isPresent();
    }
    KeyLookup kept = lookUpKept(prefix);
    return key -> {
      Optional<ListingEntry> held = kept.findIfAllowed(key).filter(KeyVersions::isHeld);
      return held.isPresent()
          && present.find(key).filter(it -> !it.digest().equals(held.get().digest())).isPresent();
    };
  }

  /** The value that undo would bring back for one key. */
  public Optional<ListingEntry> keptFor(String key) throws IOException {
    return keys.page(key, Optional.empty(), Map.of(DELETED, "all", "limit", "1")).keys().stream()
        .filter(first -> first.key().equals(key))
        .findAny();
  }

  /**
   * Whether the cluster says that it keeps nothing. Earlier workers do not tell, nor any node to
   * every token. Empty if the node fails to answer now.
   */
  public Optional<Boolean> isUndoOff() throws IOException {
    try {
      return Optional.of(Objects.equals(keys.about().keepDeletedSeconds(), 0L));
    } catch (CommandFailure e) {
      return e.isTransient() || e.is(ErrorCode.INTERNAL) ? Optional.empty() : Optional.of(false);
    }
  }
}
