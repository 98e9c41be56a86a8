package io.kittenfs.kv;

import com.google.common.base.CharMatcher;
import com.google.common.escape.Escaper;
import com.google.common.net.UrlEscapers;
import io.kittenfs.http.request.KeyPath;

/**
 * Makes the links of a page that lists one level of keys. They are relative, so that they also work
 * behind a proxy that serves the pages at another path. Immutable.
 */
final class KeyLinks {
  private static final Escaper SEGMENT_ESCAPER = UrlEscapers.urlPathSegmentEscaper();
  private static final Escaper QUERY_ESCAPER = UrlEscapers.urlFormParameterEscaper();
  private static final CharMatcher SLASH = CharMatcher.is('/');

  private final String prefix;
  private final String relativeKvUrl;
  private final boolean pathMatchesPrefix;

  /**
   * @param path of the page, as the client sent it
   * @param prefix the common start of the keys on the page: empty, or up to a slash
   */
  KeyLinks(String path, String prefix) {
    this.prefix = prefix;
    int levels = SLASH.countIn(path) - 1;
    this.relativeKvUrl = "../".repeat(levels) + "kv";
    // The page's path does not match its prefix if the key was in the query, or if one of its
    // slashes was percent-encoded.
    this.pathMatchesPrefix = path.endsWith("/") && levels == SLASH.countIn(prefix) + 1;
  }

  /**
   * The URL of a value or a level.
   *
   * @param key a key on the page, or a level above it; empty for all keys
   */
  String urlOf(String key) {
    if (!KeyPath.isSafeInUrlPath(key)) {
      return relativeKvUrl + "?key=" + QUERY_ESCAPER.escape(key);
    }
    if (!pathMatchesPrefix) {
      return relativeKvUrl + "/" + escapePath(key);
    }
    // The leading dot keeps a name such as a:b from being read as a URL with a scheme or host.
    return key.length() > prefix.length()
        ? "./" + escapePath(key.substring(prefix.length()))
        : "../".repeat(SLASH.countIn(prefix.substring(key.length())));
  }

  /** The URL of all keys below the page as one ZIP file. */
  String zipUrl() {
    return "./" + relativeKvUrl + ":zip?prefix=" + QUERY_ESCAPER.escape(prefix);
  }

  private static String escapePath(String key) {
    return SEGMENT_ESCAPER.escape(key).replace("%2F", "/");
  }
}
