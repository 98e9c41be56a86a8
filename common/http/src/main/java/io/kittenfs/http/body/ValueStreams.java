package io.kittenfs.http.body;

import io.kittenfs.http.NonBlockingChannel;
import io.kittenfs.tasks.RequestThread;
import java.nio.channels.ReadableByteChannel;
import java.util.concurrent.Semaphore;
import org.eclipse.jetty.io.ArrayByteBufferPool;
import org.eclipse.jetty.io.ByteBufferPool;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/**
 * Sends large values without a waiting thread. The buffers are outside the heap, so the system
 * needs no copy of them. Thread-safe.
 */
public final class ValueStreams {
  /** The buffer size for the first clients. Large buffers need fewer system calls. */
  private static final int LARGE_BUFFER_BYTES = 256 << 10;

  private static final int LARGE_BUFFERS = 32;

  /** The buffer size for all further clients, since there may be thousands of slow clients. */
  private static final int SMALL_BUFFER_BYTES = 32 << 10;

  /**
   * The number of large buffers that are still free. None are used on Windows: there, Java sends a
   * buffer in pieces of less than 128 KiB, and continues with the next piece even if the socket
   * took only part of the previous one. On systems where that happens, such as Wine, a large buffer
   * would corrupt the response.
   */
  private final Semaphore freeLargeBuffers =
      new Semaphore(System.getProperty("os.name").startsWith("Windows") ? 0 : LARGE_BUFFERS);

  private final ByteBufferPool largeBufferPool =
      new ArrayByteBufferPool(0, LARGE_BUFFER_BYTES, LARGE_BUFFER_BYTES, LARGE_BUFFERS, -1, -1);

  /** Sends the rest of a response, and closes the channel. */
  public void send(ReadableByteChannel value, Response response, Callback done) {
    boolean isLarge = freeLargeBuffers.tryAcquire();
    ByteBufferPool.Sized buffers =
        isLarge
            ? new ByteBufferPool.Sized(largeBufferPool, true, LARGE_BUFFER_BYTES)
            : new ByteBufferPool.Sized(
                response.getRequest().getComponents().getByteBufferPool(),
                true,
                SMALL_BUFFER_BYTES);
    ChannelSender sender =
        new ChannelSender(
            value instanceof NonBlockingChannel arriving ? arriving : NonBlockingChannel.of(value),
            buffers.acquire(),
            response,
            isLarge ? Callback.from(done, () -> freeLargeBuffers.release()) : done);
    if (Thread.currentThread() instanceof RequestThread) {
      sender.iterate();
    } else {
      // Not on this thread, which has other work: a fast client would keep it until the whole value
      // is sent.
      response.getRequest().getComponents().getExecutor().execute(sender::iterate);
    }
  }
}
