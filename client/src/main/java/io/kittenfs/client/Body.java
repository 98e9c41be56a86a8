package io.kittenfs.client;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The bytes of a value to store. If they cannot be read, the write fails with an {@link
 * java.io.UncheckedIOException}.
 */
public interface Body {
  /** The number of bytes, or -1 if it is unknown. */
  long length();

  /** Writes all bytes, and leaves the stream open. */
  void writeTo(OutputStream out) throws IOException;

  /** Whether {@link #writeTo} can be called now, and begins with the first byte. */
  boolean canSend();

  /** The SHA-256 of the bytes, if it is known before they are sent. The cluster then checks it. */
  default Optional<byte[]> sha256() {
    return Optional.empty();
  }

  /** Text in UTF-8. */
  static Body of(String text) {
    return of(text.getBytes(StandardCharsets.UTF_8));
  }

  /** Bytes, which must not change until they are stored. */
  static Body of(byte[] bytes) {
    return Bodies.ofBytes(bytes);
  }

  /** A file. It is read now for its digest, so the write fails if these bytes change meanwhile. */
  static Body of(Path file) throws IOException {
    return Bodies.ofFile(file);
  }

  /**
   * The rest of a stream, which stays open. It is sent once, without a digest. A node gives up on a
   * stream that is silent for 30 seconds.
   */
  static Body of(InputStream stream) {
    return Bodies.ofStream(stream);
  }
}
