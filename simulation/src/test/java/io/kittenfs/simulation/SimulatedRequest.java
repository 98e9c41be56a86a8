package io.kittenfs.simulation;

import com.google.common.base.Strings;
import io.kittenfs.http.server.ExchangeInMemory;
import io.kittenfs.http.server.Routes;
import io.kittenfs.model.NodeUrl;
import io.kittenfs.tasks.Scheduler;
import io.kittenfs.transport.StreamedBody;
import io.kittenfs.transport.Timeouts;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.channels.AsynchronousCloseException;
import java.time.Duration;
import java.util.Optional;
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

  private final SimulatedNetwork network;
  private final Host client;
  private final SimulatedProcess sender;
  private final Host server;
  private final HttpResponse response = new HttpResponse(this);

  /** The body as the server has it. */
  private final CompletableFuture<byte[]> arrived = new CompletableFuture<>();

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
    CompletableFuture<byte[]> written =
        getBody() == null
            ? CompletableFuture.completedFuture(new byte[0])
            : ExchangeInMemory.readAll(getBody());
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

  private void connect(CompletableFuture<byte[]> written) {
    receiver = server.process();
    network.openRequests().add(this);
    ExchangeInMemory.Head head = head(getBody());

    if (written.isDone()) {
      arrived.complete(written.join());
    } else {
      Future<?> unused =
          written.thenAccept(bytes -> toServer(bytes.length, () -> arrived.complete(bytes)));
    }
    toServer(0, () -> server.answer(new ExchangeInMemory(head, new Client())));
  }

  private ExchangeInMemory.Head head(Request.Content body) {
    HttpFields.Mutable fields = HttpFields.build(getHeaders());
    // As a real server does, it knows requests of S3 by their signature.
    boolean isOfS3 = Strings.nullToEmpty(fields.get(HttpHeader.AUTHORIZATION)).startsWith("AWS");
    String path = (isOfS3 ? Routes.AWS : "") + getPath();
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
      return arrived.isCompletedExceptionally()
          ? Optional.empty()
          : Optional.ofNullable(arrived.getNow(null));
    }

    @Override
    public byte[] awaitBody() throws IOException {
      if (getBody() instanceof StreamedBody upload) {
        toClient(0, upload::want);
      }
      if (!receiver.awaitUninterruptibly(arrived, SERVER_IDLE_TIMEOUT)) {
        throw new IOException(new TimeoutException());
      }
      return arrivedBody().orElseThrow(EOFException::new);
    }

    @Override
    public void reply(ExchangeInMemory.Reply reply) {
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
      getResponseListeners().notifySuccess(response);
      getResponseListeners().notifyComplete(new Result(this, response));
    }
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
    if (network.openRequests().remove(this) && !arrived.isDone()) {
      network.send(
          client, server, receiver, 0, () -> arrived.completeExceptionally(new EOFException()));
    }
  }

  private void end(Throwable cause) {
    if (!isOver) {
      isOver = true;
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
