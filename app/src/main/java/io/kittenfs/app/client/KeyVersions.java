package io.kittenfs.app.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.kittenfs.api.ListingEntry;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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
    JsonNode first =
        keys.page(key, Optional.empty(), Map.of(DELETED, "all", "limit", "1")).path("keys").path(0);
    return first.path("key").asText().equals(key) ? Optional.of(entry(first)) : Optional.empty();
  }

  /**
   * Whether the cluster says that it keeps nothing. Earlier workers do not tell, nor any node to
   * every token. Empty if the node fails to answer now.
   */
  public Optional<Boolean> isUndoOff() throws IOException {
    try {
      return Optional.of(keys.ask("/").path("keep_deleted_seconds").asLong(-1) == 0);
    } catch (CommandFailure e) {
      return e.mayPass() || e.is(ErrorCode.INTERNAL) ? Optional.empty() : Optional.of(false);
    }
  }

  private Map<String, ListingEntry> list(String prefix, Map<String, String> parameters)
      throws IOException {
    Map<String, ListingEntry> found = new LinkedHashMap<>();
    list(prefix, parameters, entry -> found.put(entry.key(), entry));
    return found;
  }

  /** Receives values one by one. */
  public interface Reader {
    void read(ListingEntry value) throws IOException;
  }

  /** As {@link #held}, with constant memory. */
  public void readHeld(String prefix, Reader reader) throws IOException {
    list(
        prefix,
        Map.of(DELETED, "all"),
        value -> {
          if (value.held() != null && value.held()) {
            reader.read(value);
          }
        });
  }

  private void list(String prefix, Map<String, String> parameters, Reader reader)
      throws IOException {
    Optional<String> after = Optional.empty();
    do {
      JsonNode page = keys.page(prefix, after, parameters);
      for (JsonNode listed : page.path("keys")) {
        reader.read(entry(listed));
      }
      after = Optional.ofNullable(page.path("next").asText(null));
    } while (after.isPresent());
  }

  private static ListingEntry entry(JsonNode listed) throws IOException {
    return WireJson.read(listed.toString().getBytes(StandardCharsets.UTF_8), ListingEntry.class);
  }
}
