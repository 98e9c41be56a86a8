package io.kittenfs.model;

import com.google.common.primitives.Longs;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.Optional;

/**
 * Derives the CRC of two sequences of bytes from the CRCs of each.
 *
 * @param bits the width
 * @param polynomial with reversed bits
 */
public record Crc(int bits, long polynomial) {
  static final Crc NVME = new Crc(64, 0x9a6c9329ac4bc9b5L);

  /** The CRC with this name of {@link Checksum#of}; empty for other algorithms. */
  public static Optional<Crc> of(String algorithm) {
    return switch (algorithm) {
      case "crc32" -> Optional.of(new Crc(32, 0xedb88320L));
      case "crc32c" -> Optional.of(new Crc(32, 0x82f63b78L));
      case "crc64nvme" -> Optional.of(NVME);
      default -> Optional.empty();
    };
  }

  /** The CRC of no bytes. */
  public byte[] crcOfNoBytes() {
    return new byte[bits / Byte.SIZE];
  }

  /**
   * The CRC of two concatenated sequences. Each appended byte multiplies the first CRC by the
   * eighth power of x.
   */
  public byte[] concat(byte[] first, byte[] second, long secondLength) {
    long shifted = new BigInteger(1, first).longValue();
    long power = 1L << (bits - 1 - Byte.SIZE);
    for (long left = secondLength; left > 0; left >>= 1) {
      if ((left & 1) == 1) {
        shifted = multiply(shifted, power);
      }
      power = multiply(power, power);
    }
    byte[] both = Longs.toByteArray(shifted ^ new BigInteger(1, second).longValue());
    return Arrays.copyOfRange(both, Long.BYTES - first.length, Long.BYTES);
  }

  private long multiply(long one, long other) {
    long product = 0;
    for (int bit = 0; bit < bits; bit++) {
      product = timesX(product) ^ (((one >>> bit) & 1) * other);
    }
    return product;
  }

  /** Multiplies by x, modulo the polynomial. */
  long timesX(long value) {
    return (value >>> 1) ^ ((value & 1) * polynomial);
  }
}
