package io.kittenfs.http.body;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/**
 * The body of a response. A small one is kept until it is complete, and sent together with the
 * head, without waiting. Each piece of a larger one is sent at once, and the writer waits for the
 * client. Used by one thread at a time.
 */
public final class ResponseStream extends OutputStream {
  private static final int MAX_BUFFERED_BYTES = 64 << 10;

  private final Request request;
  private final Response response;
  private final ByteArrayOutputStream buffered = new ByteArrayOutputStream(512);

  /** The destination of bytes that are not kept; null while all are. */
  private OutputStream streamToClient;

  public ResponseStream(Request request, Response response) {
    this.request = request;
    this.response = response;
  }

  @Override
  public void write(int value) throws IOException {
    write(new byte[] {(byte) value}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int offset, int length) throws IOException {
    if (streamToClient == null && buffered.size() + length <= MAX_BUFFERED_BYTES) {
      buffered.write(bytes, offset, length);
    } else {
      send().write(bytes, offset, length);
    }
  }

  private OutputStream send() throws IOException {
    if (streamToClient == null) {
      streamToClient = Response.asBufferedOutputStream(request, response);
      buffered.writeTo(streamToClient);
    }
    return streamToClient;
  }

  @Override
  public void flush() throws IOException {
    send().flush();
  }

  /** Sends the rest, and waits until it is sent. */
  @Override
  public void close() throws IOException {
    send().close();
  }

  /** Sends the rest, without waiting if it is small, and then completes the callback. */
  public void end(Callback callback) throws IOException {
    if (streamToClient == null) {
      response.write(true, ByteBuffer.wrap(buffered.toByteArray()), callback);
    } else {
      streamToClient.close();
      callback.succeeded();
    }
  }
}
