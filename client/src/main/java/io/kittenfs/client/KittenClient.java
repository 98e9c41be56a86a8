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
import io.kittenfs.api.internal.NodeInfo;
import io.kittenfs.api.internal.VersionPage;
import io.kittenfs.client.internal.Call;
import io.kittenfs.client.internal.RequestFailure;
import io.kittenfs.client.internal.Transport;
import java.time.Duration;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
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
 * Each request may fail with a {@link KittenClientException}.
 */
public final class KittenClient implements AutoCloseable {
  private static final String VERSIONS = "/kv:versions";
  private static final int PAGE_KEYS = 1_000;
  private static final Duration WATCH_WAIT = Duration.ofSeconds(20);

  private final Transport transport;

  /** For the command kittenfs. Other programs use {@link #at}. */
  public KittenClient(Transport transport) {
    this.transport = transport;
  }

  /** Begins a client for the URL of a node, or for several with commas between them. */
  public static ClientBuilder at(String urls) {
    return new ClientBuilder(urls);
  }

  /** Opens the value of a key; empty if there is none. */
  public Optional<Value> get(String key) {
    return unlessMissing(() -> transport.open(Call.ofKey("GET", key)));
  }

  /** As {@link #get(String)}, but fails with 412 if the value has another ETag. */
  public Optional<Value> get(String key, String ifMatch) {
    return unlessMissing(
        () -> transport.open(Call.ofKey("GET", key).withHeaders(Map.of("If-Match", ifMatch))));
  }

  /** Describes the value of a key. The result has no bytes, and need not be closed. */
  public Optional<Value> head(String key) {
    Optional<Value> found = unlessMissing(() -> transport.open(Call.ofKey("HEAD", key)));
    found.ifPresent(Value::close);
    return found;
  }

  /** Stores a value, and returns when it is on disk. */
  public PutResult put(String key, Body body) {
    return put(key, body, WriteOptions.DEFAULT);
  }

  /** The same with a condition, a type or a time to live. */
  public PutResult put(String key, Body body, WriteOptions options) {
    return transport.put(options.applyTo(Call.ofKey("PUT", key)), body, PutResult.class);
  }

  /** Deletes a key, and returns whether it had a value. */
  public boolean delete(String key) {
    return delete(Call.ofKey("DELETE", key));
  }

  /** As {@link #delete(String)}, but fails with 412 unless the value has this ETag. */
  public boolean delete(String key, String ifMatch) {
    return delete(Call.ofKey("DELETE", key).withHeaders(Map.of("If-Match", ifMatch)));
  }

  private boolean delete(Call call) {
    return unlessMissing(
            () -> {
              transport.changeOnce(call, Void.class);
              return true;
            })
        .isPresent();
  }

  /** The 404 of a proxy says nothing about a key. */
  private <T> Optional<T> unlessMissing(Supplier<T> request) {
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
   * it is no snapshot.
   */
  public Iterable<ListingEntry> list(String prefix) {
    Call first = Call.of("GET", "/kv").with("prefix", prefix).with("limit", PAGE_KEYS);
    return () ->
        new Pages<>(
            transport.askWithRetries(first, KeyPage.class),
            KeyPage::keys,
            page ->
                Optional.ofNullable(page.next())
                    .map(
                        after ->
                            transport.askWithRetries(first.with("after", after), KeyPage.class)));
  }

  /**
   * The history of the keys with a prefix: keys in order, and for each the newest entry first.
   * Without versioning, it has the present value and what undo keeps. Fetched as {@link #list} is.
   */
  public Iterable<VersionEntry> listVersions(String prefix) {
    Call first = Call.of("GET", VERSIONS).with("prefix", prefix).with("limit", PAGE_KEYS);
    return () ->
        new Pages<>(
            transport.askWithRetries(first, VersionPage.class),
            VersionPage::versions,
            page ->
                page.following()
                    .map(
                        place ->
                            transport.askWithRetries(first.withAll(place), VersionPage.class)));
  }

  /**
   * Opens one version of a key; empty if there is none, or it is a deletion.
   *
   * @param version as in {@link VersionEntry#version} and {@link PutResult#version}
   */
  public Optional<Value> getVersion(String key, String version) {
    return unlessMissing(() -> transport.open(Call.ofVersion("GET", key, version)));
  }

  /**
   * The changes of keys with a prefix from now on, each at least once; quick changes of one key may
   * come as one. The iterator waits for the next change, and never ends. To stop it, close the
   * client. To go on after a restart, use {@link #changes}.
   */
  public Iterator<Change> watch(String prefix) {
    return new Pages<>(
        changes(prefix, "now", Duration.ZERO),
        ChangePage::changes,
        page -> Optional.of(changes(prefix, page.cursor(), WATCH_WAIT)));
  }

  /**
   * One page of the changes of keys with a prefix. Fails with 410 if the cursor is too old.
   *
   * @param since the cursor of the page before; {@code now}; or {@code start} for all present keys
   *     first
   * @param wait for how long to wait if nothing has changed
   */
  public ChangePage changes(String prefix, String since, Duration wait) {
    return transport.askWithRetries(
        Call.of("GET", "/kv:changes")
            .with("prefix", prefix)
            .with("since", since)
            .with("wait", Durations.text(wait))
            .waiting(wait),
        ChangePage.class);
  }

  /**
   * Takes a lock by creating a key; empty if the key exists.
   *
   * @param ttl the time after which the lock expires, unless it is renewed
   */
  public Optional<Lock> tryLock(String key, Duration ttl) {
    try {
      return Optional.of(
          new Lock(
              transport,
              key,
              ttl,
              put(key, Body.of("locked"), WriteOptions.DEFAULT.ifAbsent().ttl(ttl)).etag()));
    } catch (KittenClientException e) {
      if (e.code() == 412) {
        return Optional.empty();
      }
      throw e;
    }
  }

  /**
   * Makes a URL with which anyone can use one key for some time. The cluster needs a secret.
   *
   * @param method {@code GET}, {@code PUT} or {@code DELETE}
   */
  public SignedUrl sign(String method, String key, Duration ttl) {
    SignedUrl signed =
        transport.ask(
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
    Call root = Call.of("GET", "/");
    NodeInfo node = transport.ask(root, NodeInfo.class);
    if (!"master".equals(node.node())) {
      throw new KittenClientException(
          "%s is %s, which does not know the state of the cluster. Set %s to %s."
              .formatted(
                  transport.url("/"),
                  "worker".equals(node.node()) ? "a worker" : "another program",
                  transport.names().url(),
                  Objects.requireNonNullElse(node.master(), "a master")),
          404,
          false);
    }
    return transport.ask(root, ClusterStatus.class);
  }

  /** Closes all connections. Requests that are running fail. */
  @Override
  public void close() {
    transport.close();
  }
}
