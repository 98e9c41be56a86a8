package io.kittenfs.model;

import com.google.common.primitives.Ints;
import com.google.common.primitives.Longs;
import io.kittenfs.error.KittenException;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.security.MessageDigest;
import java.util.function.Supplier;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;

/** One checksum of a body; its result is read once, after the last bytes. Used by one thread. */
public record Checksum(Sink sink, Supplier<byte[]> result) {
  /** Takes the bytes of the body. */
  public interface Sink {
    void update(byte[] bytes, int offset, int length);

    /** Wraps a stream, so that this sink receives all bytes before the stream does. */
    default OutputStream watching(OutputStream destination) {
      return new FilterOutputStream(destination) {
        @Override
        public void write(int value) throws IOException {
          write(new byte[] {(byte) value}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
          update(bytes, offset, length);
          out.write(bytes, offset, length);
        }
      };
    }
  }

  /**
   * Starts a checksum.
   *
   * @param algorithm as in the header fields {@code x-amz-checksum-…}, or {@code md5}
   * @throws KittenException INVALID_REQUEST when it is unknown
   */
  public static Checksum of(String algorithm) {
    return switch (algorithm) {
      case "crc32" -> of(new CRC32());
      case "crc32c" -> of(new CRC32C());
      case "crc64nvme" -> {
        Crc64 crc = new Crc64();
        yield new Checksum(crc, () -> Longs.toByteArray(~crc.state));
      }
      case "sha1" -> ofDigest("SHA-1");
      case "sha256" -> ofDigest("SHA-256");
      case "sha512" -> ofDigest("SHA-512");
      case "md5" -> ofDigest("MD5");
      default ->
          throw KittenException.invalid(
              "Unknown checksum algorithm: "
                  + algorithm
                  + ". Use CRC32, CRC32C, CRC64NVME, SHA1, SHA256, SHA512 or MD5.");
    };
  }

  /** The checksum of bytes in memory. */
  public static byte[] of(String algorithm, byte[] bytes) {
    Checksum sum = of(algorithm);
    sum.sink.update(bytes, 0, bytes.length);
    return sum.result.get();
  }

  private static Checksum of(java.util.zip.Checksum sum) {
    return new Checksum(sum::update, () -> Ints.toByteArray((int) sum.getValue()));
  }

  /** Passes bytes on, and adds them to this checksum. */
  public OutputStream watching(OutputStream destination) {
    return sink.watching(destination);
  }

  private static Checksum ofDigest(String name) {

    MessageDigest digest = Digests.of(name);
    return new Checksum(digest::update, digest::digest);
  }

  /** CRC-64/NVME, which Java lacks. */
  private static final class Crc64 implements Sink {

    private static final long[] TABLE = table();

    private long state = -1;

    private static long[] table() {
      long[] table = new long[256];
      for (int octet = 0; octet < table.length; octet++) {
        long rest = octet;
        for (int bit = 0; bit < 8; bit++) {
          rest = Crc.NVME.timesX(rest);
        }
        table[octet] = rest;
      }
      return table;
    }

    @Override
    public void update(byte[] bytes, int offset, int length) {
      for (int i = offset; i < offset + length; i++) {
        state = state >>> 8 ^ TABLE[(int) (state ^ bytes[i]) & 0xff];
      }
    }
  }
}
