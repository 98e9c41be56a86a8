package io.kittenfs.model;

import com.google.common.hash.HashCode;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.zip.CRC32C;

/**
 * The 32 bytes by which a record checks its value. They are the SHA-256 of the value. A part of an
 * upload has 28 zeros and a CRC-32C instead, because its bytes are hashed with the whole value.
 */
public final class ValueDigests {
  public static final int BYTES = 32;

  private static final int CRC_PADDING_BYTES = BYTES - Integer.BYTES;

  private ValueDigests() {}

  public static boolean isSha256(HashCode digest) {
    return !Arrays.equals(
        digest.asBytes(), 0, CRC_PADDING_BYTES, new byte[CRC_PADDING_BYTES], 0, CRC_PADDING_BYTES);
  }

  /** Begins a SHA-256, or else a CRC-32C that is padded to 32 bytes. */
  public static MessageDigest newDigest(boolean isSha256) {
    return isSha256 ? Digests.of("SHA-256") : new Crc();
  }

  /** A digest as lists show it: its algorithm, a colon, and hex digits. */
  public static String text(HashCode digest) {
    return isSha256(digest)
        ? "sha-256:" + digest
        : "crc32c:" + digest.toString().substring(2 * CRC_PADDING_BYTES);
  }

  private static final class Crc extends MessageDigest {
    private final CRC32C crc = new CRC32C();

    Crc() {
      super("CRC-32C");
    }

    @Override
    protected void engineUpdate(byte input) {
      crc.update(input);
    }

    @Override
    protected void engineUpdate(byte[] input, int offset, int length) {
      crc.update(input, offset, length);
    }

    @Override
    protected void engineUpdate(ByteBuffer input) {
      crc.update(input);
    }

    @Override
    protected byte[] engineDigest() {
      byte[] digest =
          ByteBuffer.allocate(BYTES).putInt(CRC_PADDING_BYTES, (int) crc.getValue()).array();
      crc.reset();
      return digest;
    }

    @Override
    protected void engineReset() {
      crc.reset();
    }
  }
}
