package io.kittenfs.client;

import io.kittenfs.api.Change;
import io.kittenfs.api.ChangePage;
import io.kittenfs.api.ClusterStatus;
import io.kittenfs.api.ListingEntry;
import io.kittenfs.api.PutResult;
import io.kittenfs.api.SignedUrl;
import io.kittenfs.api.Token;
import io.kittenfs.api.VersionEntry;
import io.kittenfs.api.internal.KeyPage;
import io.kittenfs.api.internal.VersionPage;
import io.kittenfs.client.internal.Call;
import io.kittenfs.client.internal.RequestFailure;
import io.kittenfs.client.internal.Transport;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A client of one cluster. Thread-safe; share one, and close it at the end.
 *
 * <pre>{@code
 * try (KittenClient store = KittenClient.at("http://localhost:3000").build()) {
 *   store.put("mood", Body.of("happy"));
 *   String mood = store.get("mood").orElseThrow().text();
 * }
 * }</pre>
 *
 * <p>It asks the next node when one fails, and repeats a write only if that cannot apply it twice.
 * Each request may fail with a {@link KittenClientException}: also after its {@linkplain
 * ClientBuilder#timeout timeout}, and at once if the thread is interrupted, whose flag stays set.
 */
public final class KittenClient implements AutoCloseable {
  private static final String VERSIONS_PATH = "/kv:versions";
  private static final int PAGE_KEYS = 1_000;

  /** Where the store keeps unfinished uploads and the marks of buckets. */
  private static final String INTERNAL_KEY_PREFIX = ".s3/";

  private final Transport transport;

  /**
   * The transports of this client's watches, weakly referenced, so that closing the client can
   * close them. Guarded by the set's own monitor.
   */
  private final Set<Transport> watchTransports = Collections.newSetFromMap(new WeakHashMap<>());

  /**
   * For the command kittenfs. Other programs use {@link #at}.
   *
   * @hidden
   */
  @SuppressWarnings({"exports", "InvalidBlockTag"}) // Javadoc does hide a constructor.
  public KittenClient(Transport transport) {
    this.transport = transport;
  }

  /** Begins a client for the URL of a node, or for several with commas between them. */
  public static ClientBuilder at(String urls) {
    return new ClientBuilder(urls);
  }

  /** Opens the value of a key; empty if there is none. */
  public Optional<Value> get(String key) {
    return emptyIfNotFound(() -> transport.open(Call.ofKey("GET", key)));
  }

  /**
   * Opens the value of a key like {@link #get(String)}, but fails with 412 if the value has another
   * ETag.
   */
  public Optional<Value> get(String key, String ifMatch) {
    return emptyIfNotFound(
        () -> transport.open(Call.ofKey("GET", key).withHeaders(Map.of("If-Match", ifMatch))));
  }

  /**
   * Opens a part of the value of a key; empty if there is none. The part ends early where the value
   * does. Parts belong together if they have the same {@link Value#etag}.
   *
   * @throws KittenClientException with 416 if the value has no byte at this offset
   */
  public Optional<Value> getRange(String key, long offset, long length) {
    if (offset < 0 || length < 1) {
      throw new IllegalArgumentException("A range needs an offset from 0, and a length from 1.");
    }
    String last = length < Long.MAX_VALUE - offset ? Long.toString(offset + length - 1) : "";
    Call call = Call.ofKey("GET", key).withHeaders(Map.of("Range", "bytes=" + offset + "-" + last));
    Optional<Value> part = emptyIfNotFound(() -> transport.open(call));
    if (part.isPresent()
        && !part.get().header("Content-Range").orElse("").startsWith("bytes " + offset + "-")) {
      part.get().close();
      throw new KittenClientException(
          "The answer is not the range that was asked for. Has a proxy removed the header Range?",
          KittenClientException.NO_ANSWER,
          false);
    }
    return part;
  }

  /** Describes the value of a key. The result has no bytes, and need not be closed. */
  public Optional<Value> head(String key) {
    Optional<Value> found = emptyIfNotFound(() -> transport.open(Call.ofKey("HEAD", key)));
    found.ifPresent(Value::close);
    return found;
  }

  /** Stores a value, and returns when it is on disk. */
  public PutResult put(String key, Body body) {
    return put(key, body, WriteOptions.DEFAULT);
  }

  /**
   * Stores a value with options, such as a condition, a content type or a time to live. Returns
   * when the value is on disk.
   */
  public PutResult put(String key, Body body, WriteOptions options) {
    return transport.put(options.applyTo(Call.ofKey("PUT", key)), body, PutResult.class);
  }

  /** Copies a value with its headers, within the cluster. Fails with 404 if there is none. */
  public PutResult copy(String from, String to) {
    return copy(from, to, WriteOptions.DEFAULT);
  }

  /**
   * Copies a value within the cluster, with a condition on the target or a time to live. Other
   * options fail with 400.
   */
  public PutResult copy(String from, String to, WriteOptions options) {
    return transport.copy(options.applyTo(Call.ofCopy(from, to)), PutResult.class);
  }

  /**
   * Brings back the value that a key had before it was last replaced or deleted; empty if none is
   * kept.
   */
  public Optional<PutResult> undo(String key) {
    return emptyIfNotFound(
        () -> transport.changeOnce(Call.ofKey("POST", "/kv:undo", key), PutResult.class));
  }

  /** Deletes a key, and returns whether it had a value. */
  public boolean delete(String key) {
    return delete(Call.ofKey("DELETE", key));
  }

  /**
   * Deletes a key like {@link #delete(String)}, but fails with 412 unless the value has this ETag.
   */
  public boolean delete(String key, String ifMatch) {
    return delete(Call.ofKey("DELETE", key).withHeaders(Map.of("If-Match", ifMatch)));
  }

  private boolean delete(Call call) {
    return emptyIfNotFound(
            () -> {
              transport.changeOnce(call, Void.class);
              return true;
            })
        .isPresent();
  }

  /**
   * Runs the request, and returns empty if a node answers 404. A 404 from a proxy is thrown,
   * because it does not show that the key is missing.
   */
  private <T> Optional<T> emptyIfNotFound(Supplier<T> request) {
    try {
      return Optional.of(request.get());
    } catch (RequestFailure e) {
      if (e.code() == 404 && e.kind() == RequestFailure.Kind.REFUSED) {
        return Optional.empty();
      }
      throw e;
    }
  }

  /**
   * The keys with a prefix, in the order of their bytes. An iterator fetches them page by page, so
   * it is no snapshot. The store's own keys are left out, unless the prefix begins with {@code
   * .s3/}.
   */
  public Iterable<ListingEntry> list(String prefix) {
    return keys(
        Map.of("prefix", prefix),
        page -> withoutInternalKeys(prefix, page.keys(), ListingEntry::key));
  }

  /**
   * Lists the keys and folders directly in a folder: keys with a further slash are grouped into
   * folders. Pages are fetched as in {@link #list}.
   *
   * @param prefix a folder with its final slash, such as {@code photos/}; empty for the top
   */
  public Iterable<FolderEntry> listFolder(String prefix) {
    return keys(
        Map.of("prefix", prefix, "delimiter", "/"),
        page -> withoutInternalKeys(prefix, FolderEntry.allOf(page), FolderEntry::key));
  }

  private static <T> List<T> withoutInternalKeys(
      String prefix, List<T> entries, Function<T, String> keyOf) {
    return prefix.startsWith(INTERNAL_KEY_PREFIX)
        ? entries
        : entries.stream()
            .filter(entry -> !keyOf.apply(entry).startsWith(INTERNAL_KEY_PREFIX))
            .toList();
  }

  private <T> Iterable<T> keys(
      Map<String, String> queryParameters, Function<KeyPage, List<T>> itemsOf) {
    Call first = Call.of("GET", "/kv").withAll(queryParameters).with("limit", PAGE_KEYS);
    return () ->
        new Pages<>(
            transport.askWithRetries(first, KeyPage.class),
            itemsOf,
            page ->
                Optional.ofNullable(page.next())
                    .map(after ->
                        transport.askWithRetries(first.with("after", after), KeyPage.class)));
  }

  /**
   * The history of the keys with a prefix: keys in order, and for each the newest entry first.
   * Without versioning, it has the present value and what undo keeps. Fetched as {@link #list} is.
   */
  public Iterable<VersionEntry> listVersions(String prefix) {
    Call first = Call.of("GET", VERSIONS_PATH).with("prefix", prefix).with("limit", PAGE_KEYS);
    return () ->
        new Pages<>(
            transport.askWithRetries(first, VersionPage.class),
            page -> withoutInternalKeys(prefix, page.versions(), VersionEntry::key),
            page ->
                page.following()
                    .map(place ->
                        transport.askWithRetries(first.withAll(place), VersionPage.class)));
  }

  /**
   * Opens one version of a key; empty if there is none, or it is a deletion.
   *
   * @param version as in {@link VersionEntry#version} and {@link PutResult#version}
   */
  public Optional<Value> getVersion(String key, String version) {
    return emptyIfNotFound(() -> transport.open(Call.ofVersion("GET", key, version)));
  }

  /**
   * Follows the changes of keys with a prefix from now on, until the client is closed. See {@link
   * #watch(String, String)}.
   */
  public Iterator<Change> watch(String prefix) {
    return watch(prefix, "now");
  }

  /**
   * Follows the changes of keys with a prefix. Fails with 410 if the cursor is too old.
   *
   * @param since {@code now}; {@code start} for all present keys first; or a {@link Watch#cursor}
   */
  public Watch watch(String prefix, String since) {
    ChangePage first = changes(prefix, since, Duration.ZERO);
    Transport own = transport.fork();
    synchronized (watchTransports) {
      watchTransports.add(own);
    }
    if (transport.isClosed()) {
      own.close();
    }
    return new Watch(own, prefix, since, first);
  }

  /**
   * One page of the changes of keys with a prefix. Fails with 410 if the cursor is too old.
   *
   * @param since the cursor of the page before; {@code now}; or {@code start} for all present keys
   *     first
   * @param wait for how long to wait if nothing has changed
   */
  public ChangePage changes(String prefix, String since, Duration wait) {
    return Watch.page(transport, prefix, since, wait);
  }

  /**
   * Takes a lock by creating a key; empty if the key exists.
   *
   * @param ttl the time after which the lock expires, unless it is renewed
   */
  public Optional<Lock> tryLock(String key, Duration ttl) {
    return tryLock(key, ttl, Duration.ZERO);
  }

  /**
   * Takes a lock by creating a key. If the key exists, waits up to {@code wait} until it is deleted
   * or expires, and returns empty if it still exists. Waiting also needs the read right. Clients
   * that wait get the lock in no particular order.
   */
  public Optional<Lock> tryLock(String key, Duration ttl, Duration wait) {
    return Lock.acquire(transport, key, ttl, wait);
  }

  /**
   * Makes a URL with which anyone can use one key for some time. The cluster needs a secret.
   *
   * @param method {@code GET}, {@code PUT} or {@code DELETE}
   */
  public SignedUrl sign(String method, String key, Duration ttl) {
    SignedUrl signed =
        transport.askWithRetries(
            Transport.post(
                "/kv:sign", Map.of("key", key, "method", method, "ttl", Durations.text(ttl))),
            SignedUrl.class);
    return new SignedUrl(transport.url(signed.url()), signed.expiresAt());
  }

  /**
   * Creates a token. Needs the admin right, as do the next methods.
   *
   * @param rights some of {@code read}, {@code write}, {@code safe_write} and {@code admin}
   * @param prefixes of the keys that it may use; null for all keys
   * @param ttl null if it never expires
   */
  public Token createToken(String name, List<String> rights, List<String> prefixes, Duration ttl) {
    Map<String, Object> wanted = new HashMap<>(Map.of("name", name, "rights", rights));
    if (prefixes != null) {
      wanted.put("prefixes", prefixes);
    }
    if (ttl != null) {
      wanted.put("ttl", Durations.text(ttl));
    }
    return transport.ask(Transport.post("/tokens", wanted), Token.class);
  }

  /** All tokens, without their secrets. */
  public List<Token> tokens() {
    return List.of(transport.ask(Call.of("GET", "/tokens"), Token[].class));
  }

  /** Deletes the token with this id. The URLs that it signed stop working. */
  public void deleteToken(String id) {
    if (!id.matches("[0-9A-Za-z]+")) {
      throw new IllegalArgumentException("This is not the id of a token.");
    }
    transport.ask(Call.of("DELETE", "/tokens/" + id), Void.class);
  }

  /** The state of the cluster, and what is wrong in it. */
  public ClusterStatus status() {
    return transport.askForStatus(ClusterStatus.class);
  }

  /** Closes all connections. Running requests and open values fail, and watches end. */
  @Override
  public void close() {
    transport.close();
    synchronized (watchTransports) {
      watchTransports.forEach(Transport::close);
    }
  }
}
