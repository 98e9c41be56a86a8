package io.kittenfs.client;

import io.kittenfs.model.NodeIdentity;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.eclipse.jetty.http.HttpException;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpParser;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.http.HttpVersion;
import org.eclipse.jetty.io.AbstractConnection;
import org.eclipse.jetty.io.ByteBufferPool;
import org.eclipse.jetty.io.ClientConnector;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.RetainableByteBuffer;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.thread.Invocable;

/**
 * A connection of {@link SmallReads}. It carries one request at a time, and is closed after
 * anything but a small value from a worker, so a late response never meets another request.
 */
final class SmallReadConnection extends AbstractConnection {
  /** The longest silence before a response. Shorter than a stopping server waits for its client. */
  private static final long PATIENCE_MILLIS = 250;

  private static final int LONGEST_HEAD = 16 << 10;

  private final ByteBufferPool buffers;
  private final Consumer<SmallReadConnection> whenIdle;
  private final Consumer<SmallReadConnection> whenClosed;
  private final Response response = new Response();
  private final HttpParser parser = new HttpParser(response, LONGEST_HEAD);
  private final Callback readable =
      Callback.from(Invocable.InvocationType.NON_BLOCKING, this::onFillable, failure -> close());

  /** Null between requests. */
  private final AtomicReference<CompletableFuture<Optional<SmallValue>>> awaited =
      new AtomicReference<>();

  /** How often {@link #PATIENCE_MILLIS} have passed since the last request. */
  private final AtomicInteger silences = new AtomicInteger();

  SmallReadConnection(
      EndPoint end,
      ClientConnector connector,
      Consumer<SmallReadConnection> whenIdle,
      Consumer<SmallReadConnection> whenClosed) {
    super(end, connector.getExecutor());
    this.buffers = connector.getByteBufferPool();
    this.whenIdle = whenIdle;
    this.whenClosed = whenClosed;
    // As in JettyConnections.
    parser.setHeaderCacheCaseSensitive(true);
    parser.setHeaderCacheSize(0);
  }

  @Override
  public void onOpen() {
    super.onOpen();
    getEndPoint().setIdleTimeout(PATIENCE_MILLIS);
    fillInterested(readable);
    whenIdle.accept(this);
  }

  /** Sends a request on an idle connection, whose socket has room for all of it. */
  CompletableFuture<Optional<SmallValue>> ask(ByteBuffer request) {
    CompletableFuture<Optional<SmallValue>> value = new CompletableFuture<>();
    silences.set(0);
    awaited.set(value);
    try {
      if (!getEndPoint().flush(request)) {
        close();
      }
    } catch (IOException e) {
      close();
    }
    return value;
  }

  @Override
  public void onFillable() {
    if (!read()) {
      close();
      return;
    }
    if (!parser.isComplete()) {
      fillInterested(readable);
      return;
    }
    SmallValue value = response.take();
    parser.reset();
    CompletableFuture<Optional<SmallValue>> asked = awaited.getAndSet(null);
    fillInterested(readable);
    if (asked != null) {
      whenIdle.accept(this);
      asked.complete(Optional.of(value));
    }
  }

  /** Parses what has arrived. Returns whether that is an awaited value, or its beginning. */
  private boolean read() {
    RetainableByteBuffer buffer = buffers.acquire(SmallValue.LONGEST, true);
    try {
      ByteBuffer in = buffer.getByteBuffer();
      int count = getEndPoint().fill(in);
      if (count <= 0 || awaited.get() == null) {
        return count == 0;
      }
      parser.parseNext(in);
      return !response.isUnusable && !in.hasRemaining();
    } catch (IOException e) {
      return false;
    } finally {
      buffer.release();
    }
  }

  @Override
  public boolean onIdleExpired(TimeoutException silence) {
    if (awaited.get() != null
        || silences.incrementAndGet() * PATIENCE_MILLIS >= LiveConnections.IDLE_MILLIS) {
      close();
    }
    return false;
  }

  @Override
  public void close() {
    super.close();
    giveUp();
  }

  @Override
  public void onClose(Throwable cause) {
    super.onClose(cause);
    whenClosed.accept(this);
    giveUp();
  }

  private void giveUp() {
    CompletableFuture<Optional<SmallValue>> asked = awaited.getAndSet(null);
    if (asked != null) {
      asked.complete(Optional.empty());
    }
  }

  /** Collects a response. Its methods return true to stop the parser. */
  private final class Response implements HttpParser.ResponseHandler {
    private HttpFields.Mutable fields;
    private ByteBuffer body;
    private boolean isUnusable;

    SmallValue take() {
      return new SmallValue(fields, body.flip());
    }

    @Override
    public void startResponse(HttpVersion version, int status, String reason) {
      fields = HttpFields.build();
      isUnusable |= status != HttpStatus.OK_200;
    }

    @Override
    public void parsedHeader(HttpField field) {
      fields.add(field);
    }

    @Override
    public boolean headerComplete() {
      long length = parser.getContentLength();
      isUnusable |=
          length < 0 || length > SmallValue.LONGEST || !fields.contains(NodeIdentity.CLUSTER);
      body = isUnusable ? null : ByteBuffer.allocate((int) length);
      return isUnusable;
    }

    @Override
    public boolean content(ByteBuffer part) {
      body.put(part);
      return false;
    }

    @Override
    public boolean contentComplete() {
      return false;
    }

    @Override
    public boolean messageComplete() {
      return true;
    }

    @Override
    public void earlyEOF() {
      isUnusable = true;
    }

    @Override
    public void badMessage(HttpException failure) {
      isUnusable = true;
    }
  }
}
