package io.kittenfs.http.jetty;

import java.io.IOException;
import java.nio.ByteBuffer;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLEngineResult.Status;
import javax.net.ssl.SSLException;
import org.eclipse.jetty.io.ArrayByteBufferPool;
import org.eclipse.jetty.io.ByteBufferPool;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.RetainableByteBuffer;
import org.eclipse.jetty.io.ssl.SslConnection;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.util.BufferUtil;
import org.eclipse.jetty.util.ssl.SslContextFactory;

/**
 * A TLS connection that sends the records of a large write in batches. Jetty makes one system call
 * for each record of 16 KiB, which costs more than encrypting it.
 */
final class BatchingSslConnection extends SslConnection {
  /** Room for eight records. Only a larger write gets such a buffer, which bounds their memory. */
  private static final int BATCH_BYTES = 136 << 10;

  private static final int MAX_IDLE_BATCHES = 8;

  private final Buffers buffers;

  /**
   * @param batches from {@link #newBatchPool}
   */
  BatchingSslConnection(
      Connector connector,
      SslContextFactory tls,
      EndPoint socket,
      SSLEngine engine,
      ByteBufferPool batches) {
    this(connector, tls, socket, engine, new Buffers(connector.getByteBufferPool(), batches));
  }

  private BatchingSslConnection(
      Connector connector,
      SslContextFactory tls,
      EndPoint socket,
      SSLEngine engine,
      Buffers buffers) {
    super(buffers, connector.getExecutor(), tls, socket, engine);
    this.buffers = buffers;
  }

  /** Creates the pool of buffers that the connections of a server share. */
  static ByteBufferPool newBatchPool() {
    return new ArrayByteBufferPool(0, BATCH_BYTES, BATCH_BYTES, MAX_IDLE_BATCHES, -1, -1);
  }

  @Override
  protected SslEndPoint newSslEndPoint() {
    return new SslEndPoint() {
      @Override
      public boolean flush(ByteBuffer... plain) throws IOException {
        if (BufferUtil.remaining(plain) <= BATCH_BYTES) {
          return super.flush(plain);
        }
        buffers.batchWriter = Thread.currentThread();
        try {
          return super.flush(plain);
        } finally {
          buffers.batchWriter = null;
        }
      }
    };
  }

  /** Encrypts as many records as the output has room for, unless a handshake intervenes. */
  @Override
  protected SSLEngineResult wrap(SSLEngine engine, ByteBuffer[] input, ByteBuffer output)
      throws SSLException {
    SSLEngineResult all = engine.wrap(input, output);
    while (all.getStatus() == Status.OK
        && all.getHandshakeStatus() == HandshakeStatus.NOT_HANDSHAKING
        && !BufferUtil.isEmpty(input)
        && output.remaining() >= engine.getSession().getPacketBufferSize()) {
      SSLEngineResult next = engine.wrap(input, output);
      all =
          new SSLEngineResult(
              next.getStatus(),
              next.getHandshakeStatus(),
              all.bytesConsumed() + next.bytesConsumed(),
              all.bytesProduced() + next.bytesProduced());
    }
    return all;
  }

  /** The buffers of one connection. */
  private static final class Buffers extends ByteBufferPool.Wrapper {
    private final ByteBufferPool batches;

    /** The thread that is making a large write; otherwise null. */
    private volatile Thread batchWriter;

    Buffers(ByteBufferPool usual, ByteBufferPool batches) {
      super(usual);
      this.batches = batches;
    }

    @Override
    public RetainableByteBuffer.Mutable acquire(int size, boolean direct) {
      return Thread.currentThread().equals(batchWriter)
          ? batches.acquire(BATCH_BYTES, direct)
          : super.acquire(size, direct);
    }
  }
}
