package io.kittenfs.http.request;

import static io.kittenfs.error.KittenException.invalid;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.PercentDecoding;
import io.kittenfs.model.Key;
import io.kittenfs.text.PercentEncoding;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Finds the key of a request: everything after the route in the raw path, or {@code ?key=}. Slashes
 * belong to the key, and {@code %2F} is one; {@code a}, {@code a/} and {@code a//b} are three keys;
 * in a path {@code ;}, {@code \} and {@code +} are characters like any other. A segment {@code .}
 * in a path is left out. Servers and clients rewrite or refuse NUL and the segment {@code ..}
 * there, so only {@code ?key=} works for those three.
 */
public final class KeyPath {
  /**
   * Header field of a PUT: the key whose value is copied, percent-encoded as in a path. Replaces
   * the body.
   */
  public static final String COPY_FROM = "Kitten-Copy-From";

  /** A single dot as a whole segment, with the slash after it. */
  private static final Pattern DOT_SEGMENT = Pattern.compile("(?<![^/])(?:\\.|%2[Ee])(?:/|$)");

  private KeyPath() {}

  /** Whether servers and clients leave a key unchanged in a path. */
  public static boolean isSafeInUrlPath(String key) {
    return key.indexOf('\0') < 0
        && Splitter.on('/')
            .splitToStream(key)
            .noneMatch(segment -> segment.equals(".") || segment.equals(".."));
  }

  /**
   * The key in a {@link #COPY_FROM}.
   *
   * @throws KittenException INVALID_REQUEST when it is malformed
   */
  public static Key ofCopyFromHeader(String headerValue) {
    if (!CharMatcher.ascii().matchesAllOf(headerValue)) {
      throw invalid(
          "The key in "
              + COPY_FROM
              + " is not ASCII. Percent-encode its UTF-8 bytes, as in a path.");
    }
    return Key.of(PercentDecoding.decode(headerValue, "key in " + COPY_FROM));
  }

  /**
   * The key that a request names.
   *
   * @param route the path in front of the key, such as {@code /get}, without a slash at its end
   * @throws KittenException INVALID_REQUEST when there is no key, there are two, or it is malformed
   */
  public static Key of(Exchange exchange, String route) {
    String path = exchange.rawPath();
    if (!path.startsWith(route)) {
      throw new IllegalArgumentException("the route of this request is not " + route);
    }
    String rawKey = rawKey(path, route);
    Optional<String> parameter = exchange.query().get("key");
    if (parameter.isPresent() && !rawKey.isEmpty()) {
      throw invalid("The key is given twice, in the path and as ?key=. Give it once.");
    }
    return Key.of(parameter.orElseGet(() -> PercentDecoding.decode(rawKey, "key")));
  }

  /** As {@link #of}, for a route that does not take its key from {@code ?key=}. */
  public static Key inPath(Exchange exchange, String route) {
    return Key.of(PercentDecoding.decode(rawKey(exchange.rawPath(), route), "key"));
  }

  /**
   * The part of a path after the route, without segments that are a single dot: they mean the same
   * directory (RFC 3986, section 5.2.4), and apt and Go's clients send them. Segments of two dots
   * stay, so that no path leads to a key that its sender may not use.
   */
  public static String rawKey(String path, String route) {
    String rawKey = path.length() > route.length() ? path.substring(route.length() + 1) : "";
    return rawKey.indexOf('.') < 0 && rawKey.indexOf('%') < 0
        ? rawKey
        : DOT_SEGMENT.matcher(rawKey).replaceAll("");
  }

  /** The path, or path and query, with which any client reaches a cluster key. */
  public static String target(String key) {
    return isSafeInUrlPath(key)
        ? "/kv/" + PercentEncoding.encodePath(key)
        : "/kv?key=" + PercentEncoding.encode(key);
  }
}
