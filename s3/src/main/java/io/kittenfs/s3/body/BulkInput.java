package io.kittenfs.s3.body;

import java.io.IOException;
import java.io.InputStream;

/**
 * An input stream whose subclasses implement only the read into an array. The read of a single byte
 * is derived from that method.
 */
public abstract class BulkInput extends InputStream {
  @Override
  public final int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
  }

  @Override
  public abstract int read(byte[] bytes, int offset, int most) throws IOException;
}
