package io.kittenfs.commands.foreign;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import software.amazon.awssdk.core.ResponseInputStream;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;

/**
 * The bytes of a listed version. After a broken connection, it continues where it was. It ends only
 * after the listed number of bytes, and does not verify them. Not thread-safe.
 */
public final class ForeignBytes extends InputStream {
  /** How many connections in a row may break without a byte. */
  private static final int MAX_BREAKS = 5;

  /** Requests the bytes from an offset on. */
  interface Opener {
    ResponseInputStream<GetObjectResponse> open(long offset) throws ForeignFailure;
  }

  private final Opener opener;
  private final long size;
  private final Map<String, String> headers;
  private ResponseInputStream<GetObjectResponse> answer;
  private long position;

  ForeignBytes(Opener opener, long size) throws ForeignFailure {
    this.opener = opener;
    this.size = size;
    this.answer = opener.open(0);
    this.headers = ForeignS3.headersOf(answer.response());
  }

  /** As {@link ForeignS3#headers}. */
  public Map<String, String> headers() {
    return headers;
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
  }

  @Override
  public int read(byte[] bytes, int offset, int length) throws IOException {
    if (position == size) {
      return length == 0 ? 0 : -1;
    }
    for (int breaks = 1; ; breaks++) {
      try {
        int count = answer.read(bytes, offset, (int) Math.min(length, size - position));
        if (count < 0) {
          throw new EOFException();
        }
        position += count;
        return count;
      } catch (IOException | SdkException e) {
        if (breaks == MAX_BREAKS) {
          throw new ForeignFailure(
              ForeignFailure.Kind.REFUSED,
              "the S3 server stops sending it after %,d of %,d bytes.".formatted(position, size),
              e);
        }
        answer.abort();
        answer = opener.open(position);
      }
    }
  }

  @Override
  public void close() throws IOException {
    if (position < size) {
      answer.abort();
    } else {
      answer.close();
    }
  }
}
