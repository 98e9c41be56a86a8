package io.kittenfs.api.internal;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Keeps the passwords in URLs out of messages, which end up in logs and bug reports. */
public final class Passwords {
  /**
   * Matches the credentials in a URL: everything between its start and its last at sign. The
   * password may contain any character, even one that makes the URL invalid.
   */
  private static final Pattern CREDENTIALS =
      Pattern.compile("(?s)(?:://|(?:^|=)(?!kv:)(?=[^/=@]*:(?!//)))(.+)@");

  private Passwords() {}

  /**
   * A message without the credentials in what the user has typed.
   *
   * @param typed arguments and variables that the message may repeat, as a whole or in parts
   */
  public static String hide(String message, Iterable<String> typed) {
    String hidden = message;
    for (String text : typed) {
      Matcher found = CREDENTIALS.matcher(text);
      if (found.find()) {
        hidden = hidden.replace(found.group(1) + "@", "***@");
        // A list of URLs is split at commas, which a password may have, too.
        for (String part : found.group(1).split(",", -1)) {
          hidden = part.contains(":") ? hidden.replace(part, "***") : hidden;
        }
      }
    }
    return hidden;
  }
}
