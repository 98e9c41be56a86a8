package io.kittenfs.app.client;

import io.kittenfs.api.ListingEntry;
import io.kittenfs.error.ErrorCode;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The present values of keys, and those that undo keeps. Each map is in the order of its keys. */
public record KeyVersions(RemoteKeys keys) {
  private static final String DELETED = "deleted";

  Map<String, ListingEntry> present(String prefix) throws IOException {
    return list(prefix, Map.of());
  }

  /** The kept values of keys that do not exist. */
  Map<String, ListingEntry> deleted(String prefix) throws IOException {
    return list(prefix, Map.of(DELETED, "true"));
  }

  /** The kept values of all keys. */
  Map<String, ListingEntry> kept(String prefix) throws IOException {
    return list(prefix, Map.of(DELETED, "all"));
  }

  /** The kept values that no later one displaces. */
  Map<String, ListingEntry> held(String prefix) throws IOException {
    Map<String, ListingEntry> held = new LinkedHashMap<>();
    readHeld(prefix, value -> held.put(value.key(), value));
    return held;
  }

  /** The keys whose present value undo would not keep; in doubt, all. */
  public List<String> unprotected(String prefix) throws IOException {
    if (isUndoOff().orElse(true)) {
      return List.copyOf(present(prefix).keySet());
    }
    Map<String, ListingEntry> held = held(prefix);
    if (held.isEmpty()) {
      return List.of();
    }
    return present(prefix).values().stream()
        .filter(value -> held.containsKey(value.key()))
        .filter(value -> !held.get(value.key()).digest().equals(value.digest()))
        .map(ListingEntry::key)
        .toList();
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

  private Map<String, ListingEntry> list(String prefix, Map<String, String> parameters)
      throws IOException {
    Map<String, ListingEntry> found = new LinkedHashMap<>();
    keys.list(prefix, parameters, entry -> found.put(entry.key(), entry));
    return found;
  }

  /** Receives values one by one. */
  public interface Reader {
    void read(ListingEntry value) throws IOException;
  }

  /** As {@link #held}, with constant memory. */
  public void readHeld(String prefix, Reader reader) throws IOException {
    keys.list(
        prefix,
        Map.of(DELETED, "all"),
        value -> {
          if (value.held() != null && value.held()) {
            reader.read(value);
          }
        });
  }
}
