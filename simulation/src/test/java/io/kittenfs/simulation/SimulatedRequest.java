package io.kittenfs.simulation;

import com.google.common.base.Strings;
import io.kittenfs.http.server.ExchangeInMemory;
import io.kittenfs.http.server.Routes;
import io.kittenfs.model.cluster.NodeUrl;
import io.kittenfs.tasks.Scheduler;
import io.kittenfs.tasks.Signal;
import io.kittenfs.transport.StreamedBody;
import io.kittenfs.transport.Timeouts;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.channels.AsynchronousCloseException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import org.eclipse.jetty.client.Connection;
import org.eclipse.jetty.client.Request;
import org.eclipse.jetty.client.Response;
import org.eclipse.jetty.client.Result;
import org.eclipse.jetty.client.transport.HttpConversation;
import org.eclipse.jetty.client.transport.HttpRequest;
import org.eclipse.jetty.client.transport.HttpResponse;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;

/**
 * A request of Jetty's client that travels on the simulated network, on a connection of its own.
 */
final class SimulatedRequest extends HttpRequest {
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(1);
  static final Duration SERVER_IDLE_TIMEOUT = Duration.ofSeconds(30);

  /**
   * What the system buffers for a connection. A writer sees no progress until half of it is free.
   */
  private static final int SEND_BUFFER_BYTES = 1 << 20;

  private static final int PIECE_BYTES = 64 << 10;

  private final SimulatedNetwork network;
  private final Host client;
  private final SimulatedProcess sender;
  private final Host server;
  private final HttpResponse response = new HttpResponse(this);

  /** The body as the server has it; null while there is no connection. */
  private ArrivingBody arriving;

  /** The pieces of the body that wait for the line. */
  private final Queue<byte[]> buffer = new ArrayDeque<>();

  private final ByteArrayOutputStream unlimited = new ByteArrayOutputStream();
  private final Signal drained = new Signal();
  private long buffered;
  private long sent;
  private boolean isWritten;

  private Timeouts timeouts;
  private Runnable countEnd = () -> {};
  private Scheduler.Timer deadline = () -> {};
  private Scheduler.Timer silence = () -> {};

  /** Null while there is no connection. */
  private SimulatedProcess receiver;

  private boolean isOver;

  SimulatedRequest(SimulatedNetwork network, Host client, SimulatedProcess sender, NodeUrl node) {
    super(network.client(), new HttpConversation(), URI.create(node.toString()));
    this.network = network;
    this.client = client;
    this.sender = sender;
    this.server = network.hostAt(node.port());
  }

  void limit(Timeouts limits) {
    timeouts = limits;
  }

  @Override
  public Connection getConnection() {
    return receiver == null ? null : new Connected();
  }

  /** Tells the sender only that the request may have arrived. */
  private static final class Connected implements Connection {
    @Override
    public void send(Request request, Response.CompleteListener listener) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void close() {}

    @Override
    public boolean isClosed() {
      return false;
    }
  }

  @Override
  public void send(Response.CompleteListener listener) {
    sender.requireAlive();
    countEnd = sender.costs().beginCall(getPath());
    getResponseListeners().addCompleteListener(listener, true);
    deadline = timeout(timeouts.deadline());
    // Also without a connection: the writer of a body would wait for its reader outside the
    // scheduler.
    // A body in memory arrives with its head.
    boolean takesTurns = getBody() instanceof StreamedBody && network.lineOf(client).isLimited();
    CompletableFuture<Void> written =
        getBody() == null
            ? CompletableFuture.completedFuture(null)
            : ExchangeInMemory.readEach(
                getBody(), takesTurns ? this::buffer : unlimited::writeBytes);
    boolean isSilent =
        !server.hasPower()
            || network.isClosed(client, getPort())
            || !network.outage(client, server).isZero()
            || !network.outage(server, client).isZero();
    // Otherwise there is an idle connection, on which the request seems to leave.
    if (isSilent && network.simulator().random().nextBoolean()) {
      sender.after(CONNECT_TIMEOUT, () -> end(new SocketTimeoutException("Connect Timeout")));
    } else if (!isSilent && !server.isServing()) {
      sender.after(
          network.simulator().between(0.1, 1),
          () -> end(new ConnectException("Connection refused")));
    } else {
      connect(written);
    }
  }

  private Scheduler.Timer timeout(Duration limit) {
    return limit.isZero() ? () -> {} : sender.after(limit, () -> end(new TimeoutException()));
  }

  private void connect(CompletableFuture<Void> written) {
    receiver = server.process();
    arriving = new ArrivingBody(receiver, SERVER_IDLE_TIMEOUT);
    network.open(this);
    ExchangeInMemory.Head head = head(getBody());
    if (written.isDone()) {
      var _ = network.lineOf(client).send(unlimited.size());
      arriving.arrive(0, unlimited.toByteArray(), true);
    } else {
      Future<?> _ = written.thenRun(this::endBody);
    }
    toServer(0, () -> server.answer(new ExchangeInMemory(head, new Client())));
  }

  private void endBody() {
    isWritten = true;
    if (buffer.isEmpty()) {
      byte[] bytes = unlimited.toByteArray();
      var _ = network.lineOf(client).send(bytes.length);
      toServer(bytes.length, () -> arriving.arrive(sent, bytes, true));
    }
  }

  /** Takes a piece from the writer, which waits while the buffer is full. */
  private void buffer(byte[] bytes) {
    if (arriving == null || isOver) {
      return;
    }
    noteActivity();
    boolean wasIdle = buffer.isEmpty();
    for (int start = 0; start < bytes.length; start += PIECE_BYTES) {
      buffer.add(Arrays.copyOfRange(bytes, start, Math.min(bytes.length, start + PIECE_BYTES)));
    }
    buffered += bytes.length;
    if (wasIdle && !buffer.isEmpty()) {
      sendNextPiece();
    }
    if (buffered > SEND_BUFFER_BYTES) {
      drained.awaitUninterruptibly(sender, () -> isOver || buffered <= SEND_BUFFER_BYTES / 2);
    }
  }

  /** The sender sees nothing of this. */
  private void sendNextPiece() {
    sender.after(
        network.lineOf(client).send(buffer.element().length).plus(network.outage(client, server)),
        () -> {
          byte[] piece = buffer.remove();
          long offset = sent;
          boolean isLast = isWritten && buffer.isEmpty();
          sent += piece.length;
          buffered -= piece.length;
          drained.raise();
          if (!isOver && !network.isClosed(client, getPort())) {
            network.send(client, server, receiver, 0, () -> arriving.arrive(offset, piece, isLast));
          }
          if (!isOver && !buffer.isEmpty()) {
            sendNextPiece();
          }
        });
  }

  /** A response arrives in one piece, but takes its share of the line afterwards. */
  private void occupyLine(int bytes) {
    SimulatedLine line = network.lineOf(server);
    int piece = line.isLimited() ? Math.min(bytes, PIECE_BYTES) : bytes;
    Duration time = line.send(piece);
    if (piece < bytes) {
      receiver.after(time, () -> occupyLine(bytes - piece));
    }
  }

  private ExchangeInMemory.Head head(Request.Content body) {
    HttpFields.Mutable fields = HttpFields.build(getHeaders());
    // As a real server does, it knows requests of S3 by their signature.
    boolean isOfS3 = Strings.nullToEmpty(fields.get(HttpHeader.AUTHORIZATION)).startsWith("AWS");
    String path = (isOfS3 ? Routes.S3_PATH_PREFIX : "") + getPath();
    if (body == null) {
      return new ExchangeInMemory.Head(getMethod(), path, getQuery(), fields, 0);
    }
    if (!fields.contains(HttpHeader.CONTENT_TYPE)) {
      fields.put(HttpHeader.CONTENT_TYPE, body.getContentType());
    }
    if (body.getLength() < 0) {
      fields.put(HttpHeader.TRANSFER_ENCODING, "chunked");
    } else {
      fields.put(HttpHeader.CONTENT_LENGTH, body.getLength());
    }
    return new ExchangeInMemory.Head(getMethod(), path, getQuery(), fields, body.getLength());
  }

  private void toServer(int bytes, Runnable arrival) {
    if (sender.isAlive()) {
      noteActivity();
      if (!network.isClosed(client, getPort())) {
        network.send(client, server, receiver, bytes, arrival);
      }
    }
  }

  private void toClient(int bytes, Runnable arrival) {
    if (receiver.isAlive()) {
      network.send(server, client, sender, bytes, arrival);
    }
  }

  private void noteActivity() {
    silence.cancel();
    silence = timeout(timeouts.silence());
  }

  /** The client, as the server sees it. */
  private final class Client implements ExchangeInMemory.Client {
    @Override
    public Optional<byte[]> arrivedBody() {
      return arriving.whole();
    }

    @Override
    public InputStream body() {
      if (getBody() instanceof StreamedBody upload) {
        toClient(0, upload::markAccepted);
      }
      // As from a real server, a route that begins again gets all of a small body again.
      return arriving.whole().<InputStream>map(ByteArrayInputStream::new).orElse(arriving);
    }

    @Override
    public void reportProgress() {
      toClient(
          0,
          () -> {
            if (!isOver && getBody() instanceof StreamedBody upload) {
              noteActivity();
              upload.reportProgress();
            }
          });
    }

    @Override
    public void reply(ExchangeInMemory.Reply reply) {
      occupyLine(reply.body().length);
      toClient(reply.body().length, () -> receive(reply));
    }

    @Override
    public void reset() {
      toClient(0, () -> end(new EOFException()));
    }
  }

  private void receive(ExchangeInMemory.Reply reply) {
    if (isOver) {
      return;
    }
    close();
    response.status(reply.status()).headers(fields -> fields.add(reply.fields()));
    getResponseListeners().notifyBegin(response);
    getResponseListeners().notifyHeaders(response);
    getResponseListeners()
        .notifyContentSource(response, new ArrivedBody(reply.body(), this::succeed, this::end));
  }

  private void succeed() {
    if (!isOver) {
      isOver = true;
      drained.raise();
      getResponseListeners().notifySuccess(response);
      getResponseListeners().notifyComplete(new Result(this, response));
    }
  }

  boolean isSentBy(Host host) {
    return client.equals(host);
  }

  /** The body, if it was in memory. */
  byte[] smallBody() {
    return unlimited.toByteArray();
  }

  boolean isFor(SimulatedProcess process) {
    return process.equals(receiver);
  }

  void abortIfSentBy(SimulatedProcess process) {
    if (process.equals(sender)) {
      end(new AsynchronousCloseException());
    }
  }

  /** Closes the connection at the end of a process, as its system does. */
  void resetBy(SimulatedProcess ended) {
    if (ended.equals(sender)) {
      close();
    } else if (ended.equals(receiver)) {
      network.send(server, client, sender, 0, () -> end(new EOFException()));
    }
  }

  private void close() {
    countEnd.run();
    deadline.cancel();
    silence.cancel();
    if (network.openRequests().remove(this) && !arriving.hasEnded()) {
      network.send(client, server, receiver, 0, arriving::breakOff);
    }
  }

  private void end(Throwable cause) {
    if (!isOver) {
      isOver = true;
      drained.raise();
      close();
      if (getBody() != null) {
        getBody().fail(cause);
      }
      getResponseListeners().notifyFailure(response, cause);
      getResponseListeners().notifyComplete(new Result(this, response, cause));
    }
  }

  @Override
  public CompletableFuture<Boolean> abort(Throwable cause) {
    boolean wasRunning = !isOver;
    end(cause);
    return CompletableFuture.completedFuture(wasRunning);
  }

  @Override
  public CompletableFuture<Boolean> fail(Throwable cause) {
    return abort(cause);
  }
}
