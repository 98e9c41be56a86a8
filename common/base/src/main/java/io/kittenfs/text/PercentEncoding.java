package io.kittenfs.text;

import com.google.common.net.PercentEscaper;

/** Percent-encodes text for URLs: all but the unreserved characters of RFC 3986. */
public final class PercentEncoding {
  private static final PercentEscaper ESCAPER = new PercentEscaper("-._~", false);
  private static final PercentEscaper ESCAPER_KEEPING_SLASHES = new PercentEscaper("-._~/", false);

  private PercentEncoding() {}

  /** Encodes a text, including its slashes. */
  public static String encode(String text) {
    return ESCAPER.escape(text);
  }

  /** Encodes a text, but keeps its slashes. */
  public static String encodePath(String text) {
    return ESCAPER_KEEPING_SLASHES.escape(text);
  }
}
