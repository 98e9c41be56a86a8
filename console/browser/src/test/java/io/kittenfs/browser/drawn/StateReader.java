package io.kittenfs.browser.drawn;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.ImmutableList;
import io.kittenfs.browser.drawn.StoreState.Lock;
import io.kittenfs.browser.drawn.StoreState.Stored;
import io.kittenfs.browser.drawn.StoreState.Version;
import io.kittenfs.http.RawClient;
import io.kittenfs.http.Reply;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Reads the state of a store through its API: as an admin, and as a visitor without a token. */
final class StateReader {
  private static final ImmutableList<String> HEADERS =
      ImmutableList.of("Content-Type", "Cache-Control", "Kitten-Metadata", "Kitten-Tags");

  private final AdminClient admin;
  private final RawClient visitor;
  private final Instant start = Instant.now();

  StateReader(AdminClient admin) {
    this.admin = admin;
    visitor = admin.server();
  }

  StoreState read() {
    NavigableMap<String, Stored> objects = new TreeMap<>();
    Settings settings = settings();
    Set<String> readable = new TreeSet<>();
    for (JsonNode entry : admin.json("/kv?limit=10000").path("keys")) {
      String key = entry.path("key").asText();
      if (Stock.isOfCrowd(key)) {
        // The list must do for them, because a request for each would take too long.
        objects.put(
            key,
            new Stored(entry.path("digest").asText(), Map.of(), days(entry.path("expires_at"))));
      } else if (!key.startsWith(".s3/")) {
        objects.put(key, object(key, days(entry.path("expires_at"))));
        if (opens("/kv/" + key, objects.get(key))) {
          readable.add(key);
        }
      }
    }
    Set<String> linked = new TreeSet<>();
    for (JsonNode link : admin.json("/tokens/links")) {
      String key = link.path("key").asText();
      if (opens(link.path("url").asText(), objects.get(key))) {
        linked.add(key);
      }
    }
    NavigableSet<String> buckets = new TreeSet<>();
    admin.json("/kv:buckets").path("buckets").forEach(it -> buckets.add(it.path("name").asText()));
    return new StoreState(objects, history(), buckets, settings, readable, linked);
  }

  /** Whether a visitor can list a folder. */
  boolean isListable(String folder) {
    return visitor.send("GET", "/kv?limit=1&prefix=" + folder).status() == 200;
  }

  private Stored object(String key, long days) {
    Reply reply = admin.get("/kv/" + key);
    Map<String, String> headers = new TreeMap<>();
    HEADERS.stream()
        .filter(name -> reply.header(name) != null)
        .forEach(name -> headers.put(name, reply.header(name)));
    // A browser sends the one with a conditional upload, and the store's default is the other.
    headers.remove("Cache-Control", "max-age=0");
    headers.remove("Cache-Control", "no-cache");
    return new Stored(reply.text(), headers, days);
  }

  private boolean opens(String target, Stored object) {
    Reply reply = visitor.send("GET", target);
    if (reply.status() == 200) {
      assertThat(object).as(target).extracting(Stored::content).isEqualTo(reply.text());
    }
    return reply.status() == 200;
  }

  private Settings settings() {
    Map<String, JsonNode> buckets = new TreeMap<>();
    for (JsonNode bucket : admin.json("/kv:buckets").path("buckets")) {
      if (bucket.path("settings") instanceof ObjectNode settings) {
        settings.remove("public_folders");
        if (!settings.isEmpty()) {
          buckets.put(bucket.path("name").asText(), settings);
        }
      }
    }
    JsonNode open = admin.json("/kv:public");
    Map<String, Boolean> folders = new TreeMap<>();
    open.path("read").forEach(folder -> folders.put(folder.asText(), false));
    open.path("list").forEach(folder -> folders.put(folder.asText(), true));
    return new Settings(buckets, folders);
  }

  private Map<String, List<Version>> history() {
    Map<String, List<Version>> history = new TreeMap<>();
    for (String after = ""; after != null; ) {
      JsonNode page = admin.json("/kv:versions?limit=1000" + after);
      for (JsonNode entry : page.path("versions")) {
        JsonNode lock = entry.path("lock");
        history
            .computeIfAbsent(entry.path("key").asText(), key -> new ArrayList<>())
            .add(
                new Version(
                    entry.path("version").asText(),
                    entry.path("kind").asText(),
                    entry.at("/value/digest").asText(),
                    new Lock(
                        lock.path("mode").asText(),
                        days(lock.path("until")),
                        lock.path("legal_hold").asBoolean(),
                        lock.path("days_after").asLong())));
      }
      after = page.hasNonNull("next") ? "&after=" + page.path("next").asText() : null;
      if (page.hasNonNull("next_version")) {
        after += "&after_version=" + page.path("next_version").asText();
      }
    }
    history.keySet().removeIf(key -> key.startsWith(".s3/"));
    return history;
  }

  /** All periods of a sequence are whole days, and it takes much less than one. */
  private long days(JsonNode time) {
    return time.isTextual()
        ? Duration.between(start, Instant.parse(time.asText())).plusHours(12).toDays()
        : 0;
  }
}
