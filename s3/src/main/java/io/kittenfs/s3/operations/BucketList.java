package io.kittenfs.s3.operations;

import com.google.common.collect.Iterables;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.server.S3Settings;
import io.kittenfs.keys.ClusterKeys;
import io.kittenfs.keys.KeyListing;
import io.kittenfs.model.AccessToken;
import io.kittenfs.model.BucketName;
import io.kittenfs.model.InternalKeys;
import io.kittenfs.model.Key;
import io.kittenfs.model.ListScope;
import io.kittenfs.s3.protocol.Parameters;
import io.kittenfs.s3.protocol.Signer;
import io.kittenfs.s3.protocol.Xml;
import io.kittenfs.wire.ListedKey;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Lists the {@link Buckets} that a signer may use. A page reads only as many as it has. Safe for
 * use by many threads.
 */
public final class BucketList {

  private static final int MAX_BUCKETS = 10_000;

  /** That of a bucket that nobody created. Clients need one. */
  private static final Instant NO_DATE = Instant.EPOCH;

  private final ClusterKeys keys;
  private final S3Settings settings;

  /**
   * The buckets that a page asks for.
   *
   * @param count how many of them are needed, from the first on
   */
  private record Range(String prefix, String after, int count) {

    boolean has(String name) {
      return name.startsWith(prefix) && name.compareTo(after) > 0;
    }

    /** The start of a list of keys that are a place and a name. */
    Optional<Key> startIn(String place) {
      String start = place + after;
      return after.isEmpty() || !Key.fits(start) ? Optional.empty() : Optional.of(Key.of(start));
    }
  }

  public BucketList(ClusterKeys keys, S3Settings settings) {
    this.keys = keys;
    this.settings = settings;
  }

  public void list(Exchange exchange, Signer signer) throws IOException {
    Parameters parameters = Parameters.of(exchange);
    int most = parameters.number("max-buckets", MAX_BUCKETS, 1, MAX_BUCKETS);
    Range range =
        new Range(parameters.text("prefix"), parameters.text("continuation-token"), most + 1);
    NavigableMap<String, Instant> dates = new TreeMap<>();
    List<String> allowed = signer.token().map(AccessToken::prefixes).orElse(List.of());
    for (String start : allowed.isEmpty() ? List.of("") : allowed) {
      addAllowed(start, range, dates);
    }
    Xml answer = Xml.of("ListAllMyBucketsResult");
    Listings.addOwner(answer).begin("Buckets");
    List<String> page = dates.keySet().stream().limit(most).toList();
    for (String name : page) {
      answer.begin("Bucket").add("Name", name).add("CreationDate", dates.get(name)).end("Bucket");
    }
    answer.end("Buckets");
    if (dates.size() > most) {
      answer.add("ContinuationToken", page.get(most - 1));
    }
    answer.write(exchange, 200);
  }

  /** Adds the buckets of the range that have keys with this prefix of a token. */
  private void addAllowed(String start, Range range, Map<String, Instant> dates)
      throws IOException {
    int slash = start.indexOf('/');
    if (slash >= 0) {
      addOne(start.substring(0, slash), range, dates);
    } else if (start.startsWith(range.prefix())) {
      addAll(new Range(start, range.after(), range.count()), dates);
    } else if (range.prefix().startsWith(start)) {
      addAll(range, dates);
    }
  }

  private void addOne(String name, Range range, Map<String, Instant> dates) throws IOException {
    if (range.has(name) && BucketName.isValid(name)) {
      // By a list, which has the milliseconds.
      Key mark = Key.of(InternalKeys.BUCKETS + name);
      Optional<ListedKey> first = keys.list(ListScope.of(mark.text()), Optional.empty(), 1).next();
      if (first.isPresent() && first.get().key().equals(mark)) {
        dates.put(name, first.get().entry().modifiedAt());
      } else if (settings.buckets().contains(name) || hasObjects(name)) {
        dates.put(name, NO_DATE);
      }
    }
  }

  private boolean hasObjects(String name) {
    return keys.list(ListScope.of(name + "/"), Optional.empty(), 1).next().isPresent();
  }

  private void addAll(Range range, Map<String, Instant> dates) throws IOException {
    if (range.prefix().contains("/") || !Key.fits(InternalKeys.BUCKETS + range.prefix())) {
      return;
    }
    settings.buckets().stream()
        .filter(range::has)
        .forEach(name -> dates.putIfAbsent(name, NO_DATE));
    withObjects(range).forEach(name -> dates.putIfAbsent(name, NO_DATE));
    String place = InternalKeys.BUCKETS;
    KeyListing created =
        keys.list(ListScope.of(place + range.prefix()), range.startIn(place), range.count());
    for (int count = 0; count < range.count(); ) {
      Optional<ListedKey> mark = created.next();
      if (mark.isEmpty()) {
        break;
      }
      String name = mark.get().key().text().substring(place.length());
      if (range.has(name)) {
        dates.put(name, mark.get().entry().modifiedAt());
        count++;
      }
    }
  }

  /** At least the first buckets of a range that have objects, in any order. */
  private List<String> withObjects(Range range) {
    List<String> names = new ArrayList<>();
    // One more for the bucket in the token, whose folder follows it.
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
    // The folder logs/ follows logs-1/ and logs.1/, but its name comes before theirs.
    String last = Iterables.getLast(names);
    for (int end = 1; end < last.length(); end++) {
      String name = last.substring(0, end);
      if (last.charAt(end) < '/'
          && BucketName.isValid(name)
          && range.has(name)
          && hasObjects(name)) {
        names.add(name);
      }
    }
    return names;
  }
}
