package io.kittenfs.browser.drawn;

import static io.kittenfs.browser.drawn.Items.bucketOf;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;
import io.kittenfs.fixture.Choices;
import io.kittenfs.wire.WireJson;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Fills the store through its API, so that the actions always find something to work on. */
final class Stock {
  /** Few names, so that they often clash. */
  static final ImmutableList<String> FILES = ImmutableList.of("a.txt", "b.txt", "c.txt");

  static final ImmutableList<String> FOLDERS = ImmutableList.of("docs/", "pics/", "docs/old/");

  /** More than the console sends in one request. */
  static final int CROWD = 1_001;

  private static final int OBJECTS_PER_BUCKET = 5;
  private static final Pattern OF_CROWD = Pattern.compile(".*/\\d+");

  /** The kinds of buckets, of each of which the store has at least one. */
  enum Kind {
    PLAIN("?quota_bytes=50000000"),
    VERSIONED("?versioning=enabled"),
    LOCKED("?lock_days=2"),
    PUBLIC("");

    private final String parameters;

    Kind(String parameters) {
      this.parameters = parameters;
    }

    static Kind of(String item, Settings settings) {
      if (settings.allowLocksOn(item)) {
        return LOCKED;
      }
      if (settings.keepVersionsOf(item)) {
        return VERSIONED;
      }
      return settings.letRead(bucketOf(item) + "/") ? PUBLIC : PLAIN;
    }
  }

  private final AdminClient admin;
  private final Choices choices;
  private int count;

  Stock(AdminClient admin, Choices choices) {
    this.admin = admin;
    this.choices = choices;
  }

  static boolean isOfCrowd(String key) {
    return OF_CROWD.matcher(key).matches();
  }

  /** A text that was not given before, for a name or a content. */
  String unique(String word) {
    return word + ++count;
  }

  /** Adds a bucket of each kind that has none with several objects. Returns whether it did. */
  boolean refill(StoreState state) {
    Set<Kind> missing = EnumSet.allOf(Kind.class);
    state.buckets().stream()
        .filter(name -> state.keysOf(name + "/").size() > 1)
        .forEach(name -> missing.remove(Kind.of(name + "/", state.settings())));
    missing.forEach(this::addBucket);
    return !missing.isEmpty();
  }

  private void addBucket(Kind kind) {
    String bucket = unique(kind.name().toLowerCase(Locale.ROOT));
    admin.send("POST", "/kv:buckets/" + bucket + kind.parameters, "");
    if (kind == Kind.PUBLIC) {
      admin.send("PUT", "/kv:public?prefix=" + bucket + "/", "");
    } else if (kind == Kind.VERSIONED) {
      admin.send("PUT", "/kv:public?prefix=" + bucket + "/pics/", "");
    }
    List<String> names = new ArrayList<>(FILES);
    FOLDERS.forEach(folder -> FILES.forEach(file -> names.add(folder + file)));
    Collections.shuffle(names, choices);
    names.subList(0, OBJECTS_PER_BUCKET).forEach(name -> addObject(bucket + "/" + name));
  }

  private void addObject(String key) {
    admin.send(
        "PUT",
        "/kv/" + key + choices.of("", "", "?ttl=" + choices.nextInt(2, 90) + "d"),
        unique("stock "),
        "Content-Type: " + choices.of("text/plain", "text/csv"),
        "Kitten-Metadata: " + unique("note"),
        choices.of("Kitten-Tags: " + unique("tag="), "Cache-Control: max-age=60"));
    if (choices.nextInt(4) == 0) {
      admin.send(
          "POST", "/tokens/links", WireJson.text(Map.of("key", key, "method", "GET", "ttl", "1d")));
    }
  }

  /** Fills a folder with {@link #CROWD} objects. */
  void addCrowd(String folder) {
    List<String> lines =
        IntStream.range(0, CROWD)
            .mapToObj(it -> WireJson.text(Map.of("put", folder + it, "value", unique("one of "))))
            .toList();
    Lists.partition(lines, 1_000)
        .forEach(batch -> admin.send("POST", "/kv:batch", String.join("\n", batch)));
  }
}
