package io.kittenfs.client.internal;

import static java.net.HttpURLConnection.HTTP_NOT_FOUND;
import static java.net.HttpURLConnection.HTTP_PRECON_FAILED;

import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import okhttp3.Response;

/**
 * The body of a GET. If it breaks off, the rest of the same version is requested, as long as each
 * answer brings new bytes. Used by one thread.
 */
final class ResumingStream extends InputStream {
  private static final Pattern RANGE_START = Pattern.compile("bytes ([0-9]{1,18})-.*");

  private final Function<Map<String, String>, Response> sendAgain;
  private final String etag;
  private final long end;
  private Response response;
  private long position;
  private long resumedAt = -1;

  /**
   * @param sendAgain repeats the request with further headers
   */
  ResumingStream(Response response, Function<Map<String, String>, Response> sendAgain) {
    this.response = response;
    this.sendAgain = sendAgain;
    this.etag = response.header("ETag");
    this.position = startOf(response);
    this.end = position + response.body().contentLength();
  }

  private static long startOf(Response response) {
    Matcher range = RANGE_START.matcher(response.header("Content-Range", ""));
    return range.matches() ? Long.parseLong(range.group(1)) : 0;
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
  }

  @Override
  public int read(byte[] buffer, int offset, int max) throws IOException {
    while (true) {
      try {
        int count = response.body().byteStream().read(buffer, offset, max);
        position += Math.max(0, count);
        return count;
      } catch (IOException e) {
        resumeAfter(e);
      }
    }
  }

  private void resumeAfter(IOException failure) throws IOException {
    if (etag == null
        || !response.request().method().equals("GET")
        || position >= end
        || position == resumedAt) {
      throw failure;
    }
    resumedAt = position;
    Response rest;
    try {
      rest =
          sendAgain.apply(Map.of("Range", "bytes=" + position + "-" + (end - 1), "If-Match", etag));
    } catch (RequestFailure e) {
      failure.addSuppressed(e);
      throw e.code() == HTTP_PRECON_FAILED || e.code() == HTTP_NOT_FOUND
          ? new ValueChangedException(failure)
          : failure;
    }
    // A proxy may ignore the range or the condition.
    if (!etag.equals(rest.header("ETag"))
        || startOf(rest) != position
        || rest.body().contentLength() != end - position) {
      rest.close();
      throw failure;
    }
    response.close();
    response = rest;
  }

  @Override
  public void close() {
    resumedAt = position;
    response.close();
  }
}
