package io.kittenfs.client.internal;

import io.kittenfs.client.Body;
import java.net.HttpURLConnection;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * A request for any node. Immutable.
 *
 * @param path percent-encoded
 * @param extraWait how much longer than usual the node may be silent
 */
public record Call(
    String method,
    String path,
    Map<String, String> parameters,
    Map<String, String> headers,
    Optional<Body> body,
    Duration extraWait) {
  private static final String IDEMPOTENCY_KEY = "Idempotency-Key";

  /** A request without parameters, headers or a body. */
  public static Call of(String method, String path) {
    return new Call(method, path, Map.of(), Map.of(), Optional.empty(), Duration.ZERO);
  }

  /** A request to {@code /kv} for one key. */
  public static Call ofKey(String method, String key) {
    return ofKey(method, "/kv", key);
  }

  /** A request for one key, to the given path. */
  public static Call ofKey(String method, String path, String key) {
    if (key.isEmpty()) {
      throw RequestFailure.ofStatus(RequestFailure.Kind.REFUSED, "The key is empty.", 400, false);
    }
    return of(method, path).with("key", key);
  }

  /** A request for one version of a key. */
  public static Call ofVersion(String method, String key, String version) {
    return ofKey(method, "/kv:versions", key).with("version", version);
  }

  /** A copy within the cluster. */
  public static Call ofCopy(String from, String to) {
    requireUnicode(from);
    String source = URLEncoder.encode(from, StandardCharsets.UTF_8).replace("+", "%20");
    return ofKey("PUT", to).withHeaders(Map.of("Kitten-Copy-From", source));
  }

  /**
   * Rejects text with an unpaired surrogate, which would be sent as a question mark and so name
   * another key.
   */
  private static void requireUnicode(String text) {
    if (!StandardCharsets.UTF_8.newEncoder().canEncode(text)) {
      throw new IllegalArgumentException("Not valid Unicode: " + text);
    }
  }

  /** This request with a parameter. */
  public Call with(String name, Object value) {
    return withAll(Map.of(name, value.toString()));
  }

  /** This request with parameters. */
  public Call withAll(Map<String, String> more) {
    more.values().forEach(Call::requireUnicode);
    return new Call(method, path, merged(parameters, more), headers, body, extraWait);
  }

  /** This request with headers. */
  public Call withHeaders(Map<String, String> more) {
    return new Call(method, path, parameters, merged(headers, more), body, extraWait);
  }

  /** This request with a body. */
  public Call withBody(Body bytes) {
    return new Call(method, path, parameters, headers, Optional.of(bytes), extraWait);
  }

  /** Returns this request with its read timeout extended by the given time. */
  public Call waiting(Duration longer) {
    return new Call(method, path, parameters, headers, body, extraWait.plus(longer));
  }

  /**
   * Returns this request with an idempotency key, so that nodes apply it only once even if it is
   * repeated. Only for changes of one key.
   */
  public Call idempotent() {
    return isIdempotent()
        ? this
        : withHeaders(Map.of(IDEMPOTENCY_KEY, UUID.randomUUID().toString()));
  }

  boolean isIdempotent() {
    return headers.containsKey(IDEMPOTENCY_KEY);
  }

  /**
   * Whether the refusal of a repetition shows that no attempt has taken effect, or will. The store
   * would have remembered a success, and the version that the request names is gone.
   */
  boolean isRuledOutBy(RequestFailure refusal) {
    return refusal.kind() == RequestFailure.Kind.REFUSED
        && refusal.code() == HttpURLConnection.HTTP_PRECON_FAILED
        && headers.getOrDefault("If-Match", "").startsWith("\"");
  }

  private static Map<String, String> merged(Map<String, String> first, Map<String, String> second) {
    Map<String, String> both = new LinkedHashMap<>(first);
    both.putAll(second);
    return Collections.unmodifiableMap(both);
  }

  public boolean isRead() {
    return method.equals("GET") || method.equals("HEAD");
  }

  boolean isWrite() {
    return !isRead()
        && !parameters.containsKey("dry_run")
        && !path.equals("/kv:sign")
        && !(path.equals("/kv:batch") && parameters.containsKey("details"));
  }

  boolean canSend() {
    return body.map(Body::canSend).orElse(true);
  }
}
