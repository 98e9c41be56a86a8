package io.kittenfs.client.internal;

import io.kittenfs.api.internal.Passwords;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Pattern;
import okhttp3.Credentials;
import okhttp3.HttpUrl;

/**
 * The nodes that a user has named, and the credentials for them.
 *
 * @param nodes each ends in a slash, and has no password
 * @param authorization the value of the {@code Authorization} header; empty without credentials
 */
public record Addresses(List<HttpUrl> nodes, Optional<String> authorization) {
  /**
   * Matches the paths of a node that users often paste with its URL, and that are removed. Any
   * other path is kept as the path prefix of a proxy.
   */
  private static final Pattern NODE_PATH_SUFFIX = Pattern.compile("(/kv|/ui)?/*$");

  /**
   * Reads URLs or hosts, separated by commas.
   *
   * @param prefersTls whether a host without a scheme has TLS
   * @throws IllegalArgumentException with a message for the user
   */
  public static Addresses parse(
      String text, Optional<String> token, boolean prefersTls, SettingNames names) {
    String scheme =
        text.startsWith("https://") || (prefersTls && !text.startsWith("http://"))
            ? "https://"
            : "http://";
    List<HttpUrl> urls = new ArrayList<>();
    // A password may contain commas.
    for (String padded : text.split(text.contains("@") ? ",(?= *https?://)" : ",", -1)) {
      String entry = padded.strip();
      boolean isHost = !entry.contains("/");
      HttpUrl url =
          HttpUrl.parse(
              isHost ? scheme + entry + (entry.matches(".*:[0-9]+") ? "" : ":3000") : entry);
      if (url == null) {
        throw new IllegalArgumentException(
            names.url()
                + " is not a URL such as http://localhost:3000: "
                + Passwords.hide(text, List.of(text))
                + (text.contains("@") ? ". In a password, write # / ? as %23 %2F %3F." : ""));
      }
      urls.add(url);
    }
    return new Addresses(
        urls.stream().map(Addresses::baseUrl).toList(),
        token.map(it -> tokenAuthorization(it, names)).or(() -> basicAuthorization(urls.get(0))));
  }

  private static HttpUrl baseUrl(HttpUrl url) {
    return url.newBuilder()
        .username("")
        .password("")
        .query(null)
        .fragment(null)
        .encodedPath(NODE_PATH_SUFFIX.matcher(url.encodedPath()).replaceFirst("/"))
        .build();
  }

  private static Optional<String> basicAuthorization(HttpUrl url) {
    return url.password().isEmpty()
        ? Optional.empty()
        : Optional.of(Credentials.basic(url.username(), url.password(), StandardCharsets.UTF_8));
  }

  /** A user's name and password may have any letters, which only Basic authentication can carry. */
  private static String tokenAuthorization(String token, SettingNames names) {
    int colon = token.indexOf(':');
    if (colon > 0
        && token.chars().anyMatch(it -> it > '~')
        && token.chars().noneMatch(Character::isISOControl)) {
      return Credentials.basic(
          token.substring(0, colon), token.substring(colon + 1), StandardCharsets.UTF_8);
    }
    OptionalInt odd = token.codePoints().filter(it -> it < ' ' || it > '~').findFirst();
    if (odd.isPresent()) {
      throw new IllegalArgumentException(
          "%s has the character U+%04X, which no token has. Copy the token again."
              .formatted(names.token(), odd.getAsInt()));
    }
    return "Bearer " + token;
  }
}
