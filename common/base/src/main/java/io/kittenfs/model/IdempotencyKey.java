package io.kittenfs.model;

import com.google.common.hash.Hashing;
import io.kittenfs.error.KittenException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * The name by which a repeated write is recognised. Immutable.
 *
 * @param text as the client chose it
 * @param fingerprint identifies the request in place of its content, if that content may differ
 *     between attempts, as when the source of a copy operation changes
 */
public record IdempotencyKey(String text, Optional<String> fingerprint) {
  /** The key of a request whose attempts are all alike. */
  public IdempotencyKey(String text) {
    this(text, Optional.empty());
  }

  /**
   * Reads the lines of a header field; empty if there are none.
   *
   * @throws KittenException INVALID_REQUEST when they are malformed
   */
  public static Optional<IdempotencyKey> parse(List<String> headerValues) {
    if (headerValues.isEmpty()) {
      return Optional.empty();
    }
    if (headerValues.size() > 1 || !headerValues.get(0).matches("[!-~]{1,255}")) {
      throw KittenException.invalid(
          "The Idempotency-Key must have 1 to 255 visible ASCII characters. Nothing was stored.");
    }
    return Optional.of(new IdempotencyKey(headerValues.get(0)));
  }

  /**
   * This key with a fingerprint for a request that copies an object. The fingerprint covers the
   * request and not the value, because the source may change between two attempts.
   *
   * @param requestParameters everything that the client asks for, as {@link RequestText} spells it
   */
  public IdempotencyKey forCopy(List<?> requestParameters) {
    return new IdempotencyKey(text, Optional.of(digest(RequestText.of(requestParameters))));
  }

  /** The key for one line of a batch that has this key. */
  public IdempotencyKey forBatchLine(int line) {
    return new IdempotencyKey(digest(line + " " + text));
  }

  private static String digest(String text) {
    return Hashing.sha256().hashString(text, StandardCharsets.UTF_8).toString();
  }

  /** The key under which the result of a write to the key with this hash is stored. */
  public Key resultKey(KeyHash hash) {
    return Key.of(hash + " " + text);
  }
}
