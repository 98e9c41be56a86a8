package io.kittenfs.model.event;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import okhttp3.Credentials;
import okhttp3.HttpUrl;

/**
 * The URL of a webhook, and the token with which requests to it are authorized. Immutable.
 *
 * @param token empty text for none. One word is sent as a bearer token, and two words as they are
 */
public record WebhookTarget(HttpUrl url, String token) {
  /** Its header Authorization, from the token or else from the URL. */
  public Optional<String> authorization() {
    if (!token.isEmpty()) {
      return Optional.of(token.contains(" ") ? token : "Bearer " + token);
    }
    return url.username().isEmpty() && url.password().isEmpty()
        ? Optional.empty()
        : Optional.of(Credentials.basic(url.username(), url.password(), StandardCharsets.UTF_8));
  }

  /** Only its host and port: the rest may be a secret. */
  @Override
  public String toString() {
    return url.redact();
  }
}
