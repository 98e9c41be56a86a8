package io.kittenfs.store.value;

import com.google.common.io.BaseEncoding;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.random.RandomGenerator;

/**
 * The name of a blob file: 128 random bits as 32 hex digits, so a name is never used twice.
 *
 * @param hex the digits, in lower case
 */
public record BlobId(String hex) {
  /** The size of an id in bytes: one for each digit. */
  public static final int BYTES = 32;

  /** Checks the format, because the id is used as a file name. */
  public BlobId {
    if (!isHex(hex)) {
      throw new IllegalArgumentException("not the name of a blob: " + hex);
    }
  }

  /**
   * A new id that no blob has.
   *
   * @param random provides 128 bits
   */
  public static BlobId random(RandomGenerator random) {
    byte[] bits = new byte[16];
    random.nextBytes(bits);
    return new BlobId(HexFormat.of().formatHex(bits));
  }

  /** Whether a text has the form of an id. */
  public static boolean isHex(String text) {
    return text.length() == BYTES && BaseEncoding.base16().lowerCase().canDecode(text);
  }

  /**
   * The id that {@link #bytes} wrote.
   *
   * @throws IllegalArgumentException when the bytes are not an id
   */
  public static BlobId of(byte[] bytes) {
    return new BlobId(new String(bytes, StandardCharsets.US_ASCII));
  }

  /** The digits as {@link #BYTES} bytes of ASCII. */
  public byte[] bytes() {
    return hex.getBytes(StandardCharsets.US_ASCII);
  }
}
