package io.kittenfs.model;

import java.util.Optional;

/**
 * The name by which a repeated write is recognised. Immutable.
 *
 * @param text as the client chose it
 * @param fingerprint stands for the content of the request, if that may differ between attempts, as
 *     the value of a copy does
 */
public record IdempotencyKey(String text, Optional<String> fingerprint) {
  /** The key of a request whose attempts are all alike. */
  public IdempotencyKey(String text) {
    this(text, Optional.empty());
  }

  /** The key under which the result of a write to the key with this hash is stored. */
  public Key id(KeyHash hash) {
    return Key.of(hash + " " + text);
  }
}
