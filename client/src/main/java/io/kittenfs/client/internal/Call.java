package io.kittenfs.client.internal;

import io.kittenfs.client.Body;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * A request for any node. Immutable.
 *
 * @param path percent-encoded
 * @param silence for how long the node may say nothing
 */
public record Call(
    String method,
    String path,
    Map<String, String> parameters,
    Map<String, String> headers,
    Optional<Body> body,
    Duration silence) {
  /** A request without parameters, headers or a body. */
  public static Call of(String method, String path) {
    return new Call(method, path, Map.of(), Map.of(), Optional.empty(), Duration.ofMinutes(1));
  }

  /** The same about one key. */
  public static Call ofKey(String method, String key) {
    if (key.isEmpty()) {
      throw RequestFailure.ofStatus(RequestFailure.Kind.REFUSED, "The key is empty.", 400, false);
    }
    return of(method, "/kv").with("key", key);
  }

  /** The same about one version of a key. */
  public static Call ofVersion(String method, String key, String version) {
    return of(method, "/kv:versions")
        .withAll(ofKey(method, key).parameters)
        .with("version", version);
  }

  /** This request with a parameter. */
  public Call with(String name, Object value) {
    return withAll(Map.of(name, value.toString()));
  }

  /** This request with parameters. */
  public Call withAll(Map<String, String> more) {
    // Half of a surrogate pair would be sent as a question mark, and name another key.
    if (!more.values().stream().allMatch(StandardCharsets.UTF_8.newEncoder()::canEncode)) {
      throw new IllegalArgumentException("Not valid Unicode: " + more);
    }
    return new Call(method, path, merged(parameters, more), headers, body, silence);
  }

  /** This request with headers. */
  public Call withHeaders(Map<String, String> more) {
    return new Call(method, path, parameters, merged(headers, more), body, silence);
  }

  /** This request with a body. */
  public Call withBody(Body bytes) {
    return new Call(method, path, parameters, headers, Optional.of(bytes), silence);
  }

  /** This request, for an answer that takes this much longer than others. */
  public Call waiting(Duration longer) {
    return new Call(method, path, parameters, headers, body, silence.plus(longer));
  }

  private static Map<String, String> merged(Map<String, String> first, Map<String, String> second) {
    Map<String, String> both = new LinkedHashMap<>(first);
    both.putAll(second);
    return Collections.unmodifiableMap(both);
  }

  boolean isRead() {
    return method.equals("GET") || method.equals("HEAD");
  }

  boolean isWrite() {
    return !isRead() && !parameters.containsKey("dry_run") && !path.equals("/kv:sign");
  }

  boolean canSend() {
    return body.map(Body::canSend).orElse(true);
  }
}
