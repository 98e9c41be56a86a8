package io.kittenfs.client.internal;

import io.kittenfs.client.Body;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import okhttp3.MediaType;
import okhttp3.RequestBody;
import okio.AsyncTimeout;
import okio.BufferedSink;

/**
 * A request body that OkHttp sends only once, so that it does not repeat a request whose answer was
 * lost. OkHttp still tries all addresses of a host when it connects.
 */
final class OneShotBody extends RequestBody {
  /**
   * How often buffered bytes are flushed. Otherwise the bytes of a slow source would stay in the
   * buffer, and the node would time out.
   */
  private static final Duration FLUSH_INTERVAL = Duration.ofMillis(100);

  /**
   * The most bytes that are written at once, because Okio copies a whole write into its buffer
   * before it sends any of it.
   */
  private static final int MAX_BYTES_PER_WRITE = 256 << 10;

  private final Body body;
  private final CallTimer timer;

  OneShotBody(Body body, CallTimer timer) {
    this.body = body;
    this.timer = timer;
  }

  @Override
  public boolean isOneShot() {
    return true;
  }

  /**
   * Returns null: the content type is either set as a header of the request, or guessed by the
   * cluster.
   */
  @Override
  public MediaType contentType() {
    return null;
  }

  @Override
  public long contentLength() {
    return body.length();
  }

  @Override
  public void writeTo(BufferedSink sink) throws IOException {
    ConnectionStream out = new ConnectionStream(sink);
    try {
      body.writeTo(out);
      timer.markBodySent();
    } catch (IOException e) {
      if (out.hasFailed) {
        throw e;
      }
      // After an IOException, OkHttp would wait for a response.
      throw new UncheckedIOException(e);
    }
  }

  /**
   * The stream to the connection. It records whether a write failed, to distinguish a failure of
   * the connection from one of the body's source. Closing it does not end the body.
   */
  private final class ConnectionStream extends OutputStream {
    private final BufferedSink sink;
    private boolean hasFailed;
    private long lastFlushNanos = timer.nowNanos();

    ConnectionStream(BufferedSink sink) {
      this.sink = sink;
    }

    @Override
    public void write(int one) throws IOException {
      write(new byte[] {(byte) one}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      for (int done = 0; done < length; ) {
        int count = Math.min(length - done, MAX_BYTES_PER_WRITE);
        timer.progressed();
        hasFailed = true;
        writeBlock(bytes, offset + done, count);
        hasFailed = false;
        done += count;
      }
      if (timer.nowNanos() - lastFlushNanos >= FLUSH_INTERVAL.toNanos()) {
        flush();
      }
    }

    /**
     * Okio starts a timeout for each 8 KiB, and wakes a thread for it unless an earlier one is
     * running. So one that does nothing runs for the whole block.
     */
    private void writeBlock(byte[] bytes, int offset, int length) throws IOException {
      AsyncTimeout earlier = new AsyncTimeout();
      earlier.timeout(sink.timeout().timeoutNanos(), TimeUnit.NANOSECONDS);
      earlier.enter();
      try {
        sink.write(bytes, offset, length);
      } finally {
        var _ = earlier.exit();
      }
    }

    @Override
    public void flush() throws IOException {
      hasFailed = true;
      sink.flush();
      lastFlushNanos = timer.nowNanos();
      hasFailed = false;
    }
  }
}
