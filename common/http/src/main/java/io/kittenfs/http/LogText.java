package io.kittenfs.http;

import com.google.common.base.CharMatcher;
import java.util.regex.Pattern;

/** Makes text from clients safe for logs. */
public final class LogText {
  private static final CharMatcher NOT_VISIBLE = CharMatcher.inRange('!', '~').negate();

  /**
   * Matches a query parameter whose name suggests a credential, or whose name is percent-encoded
   * and so might hide such a name.
   */
  private static final Pattern PARAMETER =
      Pattern.compile(
          "(?i)(?<=[?&])((?=[^?&=]*(?:signature|token|secret|password|%))[^?&=]*+)=[^&]*+");

  /**
   * Matches a path under /tokens in which the id is longer than a token id can be. The client may
   * have sent the secret token instead of its id.
   */
  private static final Pattern TOKEN_IN_PLACE_OF_ID =
      Pattern.compile("(?i)^(/+tokens?/)(?![0-9a-f]{12}/(?:rotate|password))[^?]{13,}");

  private static final Pattern TOKEN = Pattern.compile("kfs_[\\w-]{43}");

  private LogText() {}

  /** The target of a request without the credentials that it may have, also by mistake. */
  public static String withoutCredentials(String target) {
    return withoutTokens(
        PARAMETER
            .matcher(TOKEN_IN_PLACE_OF_ID.matcher(target).replaceFirst("$1{id}"))
            .replaceAll("$1=..."));
  }

  /** Any text without the tokens in it. */
  public static String withoutTokens(String text) {
    return text.contains("kfs_") ? TOKEN.matcher(text).replaceAll("kfs_...") : text;
  }

  /**
   * The text with a question mark for each space, and for each character that is not visible ASCII.
   */
  public static String onlyVisibleAscii(String text) {
    return NOT_VISIBLE.replaceFrom(text, '?');
  }

  /**
   * The text with a question mark for each character that is not printable ASCII. Unlike {@link
   * #onlyVisibleAscii}, this keeps spaces.
   */
  public static String inOneLine(String text) {
    return NOT_VISIBLE.and(CharMatcher.isNot(' ')).replaceFrom(text, '?');
  }
}
