package io.kittenfs.app.minio.drives;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.HexFormat;

/** The hash of 256 bits by Alakuijala, Cox and Wassenberg, with the key that MinIO uses. */
final class HighwayHash {
  static final int HASH_BYTES = 32;
  private static final String KEY =
      "4be734fa8e238acd263e83e6bb968552040f935da39f441497e09d1322de36a0";
  private static final int LANES = 4;
  private static final int FINAL_ROUNDS = 10;
  private static final long LOW_32_BITS = 0xffffffffL;

  private final long[] v0 = new long[LANES];
  private final long[] v1 = new long[LANES];
  private final long[] mul0 = {
    0xdbe6d5d5fe4cce2fL, 0xa4093822299f31d0L, 0x13198a2e03707344L, 0x243f6a8885a308d3L
  };
  private final long[] mul1 = {
    0x3bd39e10cb0ef593L, 0xc0acf169b5f18a8cL, 0xbe5466cf34e90c6cL, 0x452821e638d01377L
  };

  private HighwayHash() {
    ByteBuffer key = wrap(HexFormat.of().parseHex(KEY));
    for (int i = 0; i < LANES; i++) {
      long lane = key.getLong();
      v0[i] = mul0[i] ^ lane;
      v1[i] = mul1[i] ^ Long.rotateLeft(lane, 32);
    }
  }

  private static ByteBuffer wrap(byte[] bytes) {
    return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
  }

  static byte[] of(byte[] bytes, int length) {
    HighwayHash hash = new HighwayHash();
    ByteBuffer all = wrap(bytes).limit(length);
    while (all.remaining() >= HASH_BYTES) {
      hash.update(all);
    }
    if (all.hasRemaining()) {
      hash.updateLast(Arrays.copyOfRange(bytes, all.position(), length));
    }
    return hash.finish();
  }

  private void update(ByteBuffer packet) {
    for (int i = 0; i < LANES; i++) {
      v1[i] += mul0[i] + packet.getLong();
      mul0[i] ^= (v1[i] & LOW_32_BITS) * (v0[i] >>> 32);
      v0[i] += mul1[i];
      mul1[i] ^= (v0[i] & LOW_32_BITS) * (v1[i] >>> 32);
    }
    addShuffled(v1, v0);
    addShuffled(v0, v1);
  }

  private static void addShuffled(long[] from, long[] to) {
    for (int i = 0; i < LANES; i += 2) {
      long a = from[i];
      long b = from[i + 1];
      to[i] +=
          moveByte(a, 3, 0)
              | moveByte(b, 4, 1)
              | moveByte(a, 2, 2)
              | moveByte(a, 5, 3)
              | moveByte(b, 6, 4)
              | moveByte(a, 1, 5)
              | moveByte(b, 7, 6)
              | moveByte(a, 0, 7);
      to[i + 1] +=
          moveByte(b, 3, 0)
              | moveByte(a, 4, 1)
              | moveByte(b, 2, 2)
              | moveByte(b, 5, 3)
              | moveByte(b, 1, 4)
              | moveByte(a, 6, 5)
              | moveByte(b, 0, 6)
              | moveByte(a, 7, 7);
    }
  }

  /** One byte of a lane, moved to another byte position. */
  private static long moveByte(long lane, int fromByteIndex, int toByteIndex) {
    return ((lane >>> (8 * fromByteIndex)) & 0xff) << (8 * toByteIndex);
  }

  private void updateLast(byte[] remainingBytes) {
    int size = remainingBytes.length;
    for (int i = 0; i < LANES; i++) {
      v0[i] += ((long) size << 32) + size;
      v1[i] =
          ((long) Integer.rotateLeft((int) (v1[i] >>> 32), size) << 32)
              | (Integer.rotateLeft((int) v1[i], size) & LOW_32_BITS);
    }
    int whole = size - size % Integer.BYTES;
    ByteBuffer packet = wrap(new byte[HASH_BYTES]).put(0, remainingBytes, 0, whole);
    if (size >= HASH_BYTES / 2) {
      packet.put(HASH_BYTES - Integer.BYTES, remainingBytes, size - Integer.BYTES, Integer.BYTES);
    } else if (size > whole) {
      packet.put(
          HASH_BYTES / 2,
          new byte[] {
            remainingBytes[whole], remainingBytes[(whole + size) / 2], remainingBytes[size - 1]
          });
    }
    update(packet);
  }

  private byte[] finish() {
    ByteBuffer packet = wrap(new byte[HASH_BYTES]);
    for (int round = 0; round < FINAL_ROUNDS; round++) {
      for (int i = 0; i < LANES; i++) {
        packet.putLong(Long.rotateLeft(v0[i ^ 2], 32));
      }
      update(packet.flip());
      packet.clear();
    }
    // Reduces each half modulo x^128 + x^2 + x.
    for (int i = 0; i < LANES; i += 2) {
      long low = v1[i] + mul1[i];
      long high = (v1[i + 1] + mul1[i + 1]) & (-1L >>> 2);
      packet.putLong((v0[i] + mul0[i]) ^ (low << 1) ^ (low << 2));
      packet.putLong(
          (v0[i + 1] + mul0[i + 1]) ^ (high << 1) ^ (low >>> 63) ^ (high << 2) ^ (low >>> 62));
    }
    return packet.array();
  }
}
