package io.kittenfs.client;

import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Optional;

/** One version of a value, open for reading once. Close it. Used by one thread. */
public interface Value extends AutoCloseable {
  /** The number of bytes; for a range, of that range. */
  long size();

  /** Names this version in conditions; with its quotes. */
  String etag();

  /** Its media type. */
  String contentType();

  /** When it was stored, in whole seconds. */
  Instant modifiedAt();

  /** When it expires, in whole seconds; empty for never. */
  Optional<Instant> expiresAt();

  /** A header of the answer, such as {@code Kitten-Metadata}. */
  Optional<String> header(String name);

  /**
   * The bytes. The read that reaches the last one fails if their SHA-256 is not the stored one,
   * except in a range. Closing the stream closes the value.
   */
  InputStream stream();

  /** Reads and checks all bytes, and closes the value. */
  byte[] bytes();

  /** As {@link #bytes}, decoded as UTF-8. */
  default String text() {
    return new String(bytes(), StandardCharsets.UTF_8);
  }

  @Override
  void close();
}
