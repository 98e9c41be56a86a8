package io.kittenfs.app.backup;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.hash.HashCode;
import io.kittenfs.app.client.RemoteKeys;
import io.kittenfs.model.Key;
import io.kittenfs.model.Metadata;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/** The value that undo would bring back for a key, as a list shows it. */
record FormerValue(JsonNode listed) {
  /** The route for the content of a held one. */
  static final String HELD_ROUTE = "/kv:held";

  /** Receives them one by one. */
  interface Reader {
    void read(FormerValue value) throws IOException;
  }

  static void list(RemoteKeys keys, String prefix, Reader reader) throws IOException {
    Optional<String> after = Optional.empty();
    do {
      JsonNode page = keys.page(prefix, after, Map.of("deleted", "all"));
      for (JsonNode entry : page.path("keys")) {
        reader.read(new FormerValue(entry));
      }
      after = Optional.ofNullable(page.path("next").asText(null));
    } while (after.isPresent());
  }

  static Optional<FormerValue> of(RemoteKeys keys, String key) throws IOException {
    return keys.page(key, Optional.empty(), Map.of("deleted", "all", "limit", "1"))
        .path("keys")
        .valueStream()
        .map(FormerValue::new)
        .filter(value -> value.key().equals(key))
        .findAny();
  }

  String key() {
    return listed.path("key").asText();
  }

  boolean isHeld() {
    return listed.path("held").asBoolean();
  }

  /** Earlier releases do not tell. */
  boolean mayBeHeld() {
    return listed.path("held").asBoolean(true);
  }

  /** As {@code Repr-Digest} shows it. */
  String digest() {
    return Metadata.reprDigestOf(HashCode.fromString(RemoteKeys.entry(listed).digest()));
  }

  /** It has no ETag, so its content and its time stand for its version. */
  Line line() {
    return new Line(
        Key.of(key()), digest() + listed.path("modified_at").asText(), RemoteKeys.times(listed));
  }
}
