package io.kittenfs.store.value;

import com.google.common.hash.Hashing;
import java.util.Arrays;

/**
 * The bytes of a small value, which the database stores in its record or in a {@link ValueRow}.
 *
 * @param array contains the bytes of the value; shared and never changed
 * @param offset the position of the first byte
 * @param length the number of bytes
 * @param digest the SHA-256 of these bytes: 32 bytes, shared
 */
public record InlineValue(byte[] array, int offset, int length, byte[] digest)
    implements StagedValue {
  @Override
  public long size() {
    return length;
  }

  /** Whether the bytes match the digest; false if the disk has damaged them. */
  public boolean isWhole() {
    return Arrays.equals(Hashing.sha256().hashBytes(array, offset, length).asBytes(), digest);
  }
}
