package io.kittenfs.http.jetty;

import io.kittenfs.http.Sockets;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.AbstractConnector;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.handler.GracefulHandler;
import org.eclipse.jetty.util.Callback;

/**
 * Lets requests in flight finish when the server stops, and refuses new ones. Idle connections,
 * which other nodes would keep for long, are closed after a moment. Safe for use by many threads.
 */
public final class GracefulStop extends GracefulHandler {
  /** How many requests are in flight on a connection; the next may begin before one has ended. */
  private final Map<EndPoint, Integer> requestsInFlight = new ConcurrentHashMap<>();

  private final long idleTimeoutMillis;

  /**
   * @param silence how long a connection without a request must be silent before it is closed
   */
  public GracefulStop(Handler handler, Duration silence) {
    super(handler);
    this.idleTimeoutMillis = silence.toMillis();
  }

  /** Lets only this class decide when the connections of a stopping server are closed. */
  public static void disableShutdownIdleTimeout(AbstractConnector connector) {
    connector.setShutdownIdleTimeout(-1);
  }

  @Override
  public boolean handle(Request request, Response response, Callback callback) throws Exception {
    EndPoint connection =
        Sockets.unwrapTls(request.getConnectionMetaData().getConnection().getEndPoint());
    requestsInFlight.merge(connection, 1, Integer::sum);
    Request.addCompletionListener(request, failure -> onRequestFinished(connection));
    return super.handle(request, response, callback);
  }

  private void onRequestFinished(EndPoint connection) {
    requestsInFlight.computeIfPresent(connection, (it, count) -> count == 1 ? null : count - 1);
    if (isShutdown()) {
      closeUnlessBusy(connection);
    }
  }

  @Override
  public CompletableFuture<Void> shutdown() {
    CompletableFuture<Void> done = super.shutdown();
    for (Connector connector : getServer().getConnectors()) {
      // Connections that are being accepted right now also get the short idle timeout.
      ((AbstractConnector) connector).setIdleTimeout(idleTimeoutMillis);
      connector.getConnectedEndPoints().forEach(this::closeUnlessBusy);
    }
    return done;
  }

  private void closeUnlessBusy(EndPoint connection) {
    if (!requestsInFlight.containsKey(connection)) {
      connection.setIdleTimeout(idleTimeoutMillis);
    }
  }
}
