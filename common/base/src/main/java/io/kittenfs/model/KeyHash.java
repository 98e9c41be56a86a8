package io.kittenfs.model;

import static io.kittenfs.error.KittenException.invalid;

import com.google.common.io.BaseEncoding;
import io.kittenfs.error.KittenException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * SHA-512/256 (FIPS 180-4) of a key's UTF-8 bytes: 32 bytes, written as 64 lower-case hex digits.
 * Immutable.
 */
public final class KeyHash {
  /** How many bytes a hash has. */
  public static final int BYTES = 32;

  private static final BaseEncoding HEX = BaseEncoding.base16().lowerCase();

  private final byte[] bytes;

  private KeyHash(byte[] bytes) {
    this.bytes = bytes;
  }

  static KeyHash of(byte[] utf8) {

    return new KeyHash(Digests.of("SHA-512/256").digest(utf8));
  }

  /** The hash with these 32 bytes, which the caller must not change afterwards. */
  public static KeyHash ofBytes(byte[] bytes) {
    return new KeyHash(bytes);
  }

  /** Whether this text has the form of a hash: 64 lower-case hex digits. */
  public static boolean isHex(String text) {
    return text.length() == 2 * BYTES && HEX.canDecode(text);
  }

  /**
   * The hash written as these 64 lower-case hex digits.
   *
   * @throws KittenException INVALID_REQUEST when the text is anything else
   */
  public static KeyHash ofHex(String text) {
    if (!isHex(text)) {
      throw invalid("A hash is 64 lower-case hex digits.");
    }
    return new KeyHash(HEX.decode(text));
  }

  /** The hash's bytes, shared: callers must not change them. */
  public byte[] bytes() {
    return bytes;
  }

  /**
   * The slot of this key in a store of {@code slotCount} slots: the first bits of the hash.
   *
   * @param slotCount a power of two from 1 to 32,768
   */
  public int slot(int slotCount) {
    int firstBits = (Byte.toUnsignedInt(bytes[0]) << 8) | Byte.toUnsignedInt(bytes[1]);
    return (firstBits * slotCount) >>> 16;
  }

  /**
   * The address of an entry in the history of this key: this hash with the inverted id as its last
   * eight bytes. So the entries of a key lie together in its slot, the newest first.
   */
  public KeyHash withId(long historyEntryId) {
    return new KeyHash(
        ByteBuffer.wrap(bytes.clone()).putLong(BYTES - Long.BYTES, ~historyEntryId).array());
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof KeyHash hash && Arrays.equals(bytes, hash.bytes);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(bytes);
  }

  /** 64 lower-case hex digits. */
  @Override
  public String toString() {
    return HEX.encode(bytes);
  }
}
