package io.kittenfs.http.request;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import java.io.IOException;
import java.io.OutputStream;

/** Passes on a limited number of bytes, and refuses more. */
public final class LimitedOutput extends OutputStream {
  private final OutputStream out;
  private final long maxBytes;
  private long bytesWritten;

  /** Refuses with VALUE_TOO_LARGE what goes beyond this many bytes. */
  public LimitedOutput(OutputStream out, long maxBytes) {
    this.out = out;
    this.maxBytes = maxBytes;
  }

  /** The refusal of a value above this limit, in bytes. */
  public static KittenException tooLarge(long limit) {
    return new KittenException(
        ErrorCode.VALUE_TOO_LARGE,
        "The object is larger than the "
            + limit
            + " bytes this server accepts (--max-value). Nothing was stored.");
  }

  @Override
  public void write(int value) throws IOException {
    write(new byte[] {(byte) value}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int offset, int length) throws IOException {
    if (length > maxBytes - bytesWritten) {
      throw tooLarge(maxBytes);
    }
    out.write(bytes, offset, length);
    bytesWritten += length;
  }
}
