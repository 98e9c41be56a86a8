package io.kittenfs.client.internal;

import java.io.IOException;
import java.io.InputStream;
import java.security.MessageDigest;

/** Compares the digest of a value before it returns the last bytes. */
public final class CheckedStream extends InputStream {
  /** The bytes have another digest than the one that is stored. */
  public static final class DamagedException extends IOException {
    private static final long serialVersionUID = 1L;

    DamagedException() {
      super("damaged in transit; try again");
    }
  }

  private final InputStream in;
  private final long length;
  private final String expectedDigest;
  private final MessageDigest digest = Sha256.begin();
  private long position;

  /** The digest of the bytes that were read; null until the end of the stream. */
  private String actualDigest;

  /**
   * @param length -1 if it is unknown
   * @param expectedDigest the header with the digest, or null, which matches nothing
   */
  CheckedStream(InputStream in, long length, String expectedDigest) {
    this.in = in;
    this.length = length;
    this.expectedDigest = expectedDigest;
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
  }

  @Override
  public int read(byte[] buffer, int offset, int max) throws IOException {
    int count = in.read(buffer, offset, max);
    if (count > 0) {
      digest.update(buffer, offset, count);
      position += count;
    }
    if (actualDigest == null && (count < 0 || position == length)) {
      actualDigest = Sha256.headerValue(digest.digest());
    }
    if (actualDigest != null && !actualDigest.equals(expectedDigest)) {
      throw new DamagedException();
    }
    return count;
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}
