package io.kittenfs.http.jetty;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import org.eclipse.jetty.io.AbstractEndPoint;
import org.eclipse.jetty.util.BufferUtil;
import org.eclipse.jetty.util.Callback;

/**
 * Reports when a client of HTTP/1.1 closes its connection or sends more, while its request is open.
 * Jetty does not read then, so it would notice neither. Thread-safe.
 */
public final class InputWatch implements Callback {
  private final AbstractEndPoint client;
  private final Object readLock;
  private final Consumer<ByteBuffer> pushBackInput;
  private final Runnable listener;

  /** Guarded by {@link #readLock}. */
  private boolean isOver;

  /**
   * @param readLock the lock that every reader of the connection holds
   * @param pushBackInput gets the first byte of the next request
   * @param listener runs at most once, and must not block
   */
  public InputWatch(
      AbstractEndPoint client,
      Object readLock,
      Consumer<ByteBuffer> pushBackInput,
      Runnable listener) {
    this.client = client;
    this.readLock = readLock;
    this.pushBackInput = pushBackInput;
    this.listener = listener;
  }

  public void start() {
    synchronized (readLock) {
      client.fillInterested(this);
    }
  }

  /**
   * Cancels the pending read, because Jetty closes a connection on which a read is pending at the
   * end of a request.
   */
  public void stop() {
    synchronized (readLock) {
      if (!isOver) {
        isOver = true;
        client.getFillInterest().onFail(new CancellationException());
      }
    }
  }

  @Override
  public void succeeded() {
    synchronized (readLock) {
      if (isOver) {
        return;
      }
      if (!read()) {
        start();
        return;
      }
      isOver = true;
    }
    listener.run();
  }

  /**
   * Reads one byte. Returns whether there was a byte, or the connection has ended; a selector may
   * also wake up spuriously.
   */
  private boolean read() {
    ByteBuffer next = BufferUtil.allocate(1);
    try {
      int count = client.fill(next);
      if (count > 0) {
        pushBackInput.accept(next);
      }
      return count != 0;
    } catch (IOException e) {
      return true;
    }
  }

  @Override
  public void failed(Throwable cause) {
    synchronized (readLock) {
      if (isOver) {
        return;
      }
      isOver = true;
    }
    listener.run();
  }

  @Override
  public InvocationType getInvocationType() {
    return InvocationType.NON_BLOCKING;
  }
}
