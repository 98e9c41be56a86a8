package io.kittenfs.client.internal;

import io.kittenfs.client.Body;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import okhttp3.MediaType;
import okhttp3.RequestBody;
import okio.BufferedSink;

/** Keeps OkHttp from repeating a request after a lost answer; it still tries all addresses. */
final class OneShotBody extends RequestBody {
  private final Body body;

  OneShotBody(Body body) {
    this.body = body;
  }

  @Override
  public boolean isOneShot() {
    return true;
  }

  /** The type is among the headers, or the cluster guesses it. */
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
    Network out = new Network(sink);
    try {
      body.writeTo(out);
    } catch (IOException e) {
      if (out.hasFailed) {
        throw e;
      }
      // After an IOException, OkHttp would wait for a response.
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Tells failures of the connection from those of the source. Closing it does not end the body.
   */
  private static final class Network extends OutputStream {
    private final BufferedSink sink;
    private boolean hasFailed;

    Network(BufferedSink sink) {
      this.sink = sink;
    }

    @Override
    public void write(int one) throws IOException {
      write(new byte[] {(byte) one}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      hasFailed = true;
      sink.write(bytes, offset, length);
      hasFailed = false;
    }

    @Override
    public void flush() throws IOException {
      hasFailed = true;
      sink.flush();
      hasFailed = false;
    }
  }
}
