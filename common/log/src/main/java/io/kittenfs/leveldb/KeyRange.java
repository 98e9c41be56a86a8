package io.kittenfs.leveldb;

import com.google.common.primitives.Bytes;
import java.util.Arrays;
import java.util.function.ToLongFunction;

/**
 * The keys from one key up to, but not including, another. Arrays are shared: do not modify them.
 */
public final class KeyRange {
  /** The range that contains all keys of a database. */
  static final KeyRange ALL = new KeyRange(new byte[1], new byte[] {(byte) 0xff});

  private final byte[] from;
  private final byte[] to;

  KeyRange(byte[] from, byte[] to) {
    this.from = from;
    this.to = to;
  }

  /** All keys that begin with this ASCII character. */
  public static KeyRange ofFamily(byte family) {
    return new KeyRange(new byte[] {family}, new byte[] {(byte) (family + 1)});
  }

  byte[] from() {
    return from;
  }

  byte[] to() {
    return to;
  }

  /** Whether this range consists of exactly the keys that begin with one byte. */
  boolean isFamily() {
    return from.length == 1 && Arrays.equals(to, ofFamily(from[0]).to);
  }

  boolean isEmpty() {
    return endsBefore(from);
  }

  /** Whether a key lies at or after the end of this range. */
  boolean endsBefore(byte[] key) {
    return Arrays.compareUnsigned(key, to) >= 0;
  }

  /** The rest of this range after a {@link #head}. */
  KeyRange remainderAfter(KeyRange head) {
    return new KeyRange(head.to, to);
  }

  /**
   * The first part of this range, with a size between half of {@code maxBytes} and {@code
   * maxBytes}. The part is smaller if the whole range is, and larger if the versions of a single
   * key are. Finds the end byte by byte, without reading rows.
   *
   * @param sizeOf returns 0 for an empty range
   */
  KeyRange head(long maxBytes, ToLongFunction<KeyRange> sizeOf) {
    KeyRange head = this;
    byte[] prefix = {};
    while (sizeOf.applyAsLong(head) > maxBytes) {
      int tooSmall = -1;
      int enough = 256;
      while (enough - tooSmall > 1) {
        int middle = (tooSmall + enough) / 2;
        KeyRange candidate = new KeyRange(from, append(prefix, middle));
        if (sizeOf.applyAsLong(candidate) > maxBytes / 2) {
          enough = middle;
          head = head.endsBefore(candidate.to) ? head : candidate;
        } else {
          tooSmall = middle;
        }
      }
      if (tooSmall < 0) {
        break;
      }
      prefix = append(prefix, tooSmall);
    }
    return head;
  }

  private static byte[] append(byte[] key, int lastByte) {
    return Bytes.concat(key, new byte[] {(byte) lastByte});
  }
}
