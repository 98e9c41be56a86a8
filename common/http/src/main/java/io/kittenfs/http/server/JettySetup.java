package io.kittenfs.http.server;

import io.javalin.config.JavalinConfig;
import io.kittenfs.files.OpenFiles;
import io.kittenfs.http.jetty.GracefulStop;
import io.kittenfs.http.jetty.RequestThreads;
import io.kittenfs.http.jetty.SocketLimit;
import io.kittenfs.http.jetty.TlsConnections;
import io.kittenfs.http.settings.HttpSettings;
import io.kittenfs.tls.NodeTls;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.EnumSet;
import org.eclipse.jetty.http.UriCompliance;
import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.RequestLog;
import org.eclipse.jetty.server.SecureRequestCustomizer;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;

/** Sets up the Jetty below Javalin. */
final class JettySetup {
  /**
   * The size limit for the request line and headers. It leaves room for a key of 1,088 bytes, all
   * percent-encoded, and for the usual header fields.
   */
  private static final int MAX_HEADER_BYTES = 16 * 1024;

  private JettySetup() {}

  static void apply(
      JavalinConfig config,
      HttpSettings settings,
      ListeningPort port,
      NodeTls tls,
      RequestThreads threads,
      AwsRequests handler,
      RequestMetrics requests,
      LoggedRequests log) {
    RequestLog ended = new RequestLog.Collection(requests, log);
    config.unsafe.jettyInternal.server = server(settings, threads, handler, ended);
    config.jetty.modifyHttpConfiguration(http -> {
      configure(http);
      if (tls.servesTls() && settings.s3().likeMinio()) {
        // Like MinIO, answer a request for a host that the certificate does not name.
        http.addCustomizer(new SecureRequestCustomizer(false));
      }
      http.addCustomizer((request, fields) -> log.withNotes(request));
    });
    config.jetty.modifyServletContextHandler(context -> {
      context.setErrorHandler(new ServerErrors(handler::expectsS3Answer));
      context.getServletHandler().setDecodeAmbiguousURIs(true);
    });
    config.jetty.addConnector((server, http) -> {
      Http1Connections http1 = new Http1Connections(http, handler.router(), requests, log);
      ConnectionFactory[] connections =
          tls.servesTls() ? TlsConnections.of(tls, http1) : new ConnectionFactory[] {http1};
      ServerConnector connector = new ServerConnector(server, 1, selectors(), connections);
      useBoundPort(connector, port);
      connector.setIdleTimeout(settings.idleTimeout().toMillis());
      GracefulStop.disableShutdownIdleTimeout(connector);
      return connector;
    });
  }

  /**
   * The number of selectors; -1 keeps Jetty's default of one for two cores. On a small machine a
   * single selector would limit all reads to one core, since it also answers them.
   */
  private static int selectors() {
    return Runtime.getRuntime().availableProcessors() < 4 ? 2 : -1;
  }

  private static void useBoundPort(ServerConnector connector, ListeningPort port) {
    try {
      connector.open(port.channel());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Server server(
      HttpSettings settings, RequestThreads threads, AwsRequests handler, RequestLog requests) {
    Server server = new Server(threads);
    server.setRequestLog(requests);
    // Javalin later adds its own handler at the end of this chain of handlers.
    server.setHandler(
        new GracefulStop(
            settings.importing().isRunning() ? new ImportGate(handler, settings) : handler,
            settings.stopSilence()));
    server.setErrorHandler(new ServerErrors(handler::expectsS3Answer));
    server.setStopTimeout(settings.stopTimeout().toMillis());
    OpenFiles.read()
        .maxConnections()
        .ifPresent(most -> server.addBean(new SocketLimit(most, server)));
    return server;
  }

  private static void configure(HttpConfiguration http) {
    http.setSendServerVersion(false);
    // Keeps the values of fields as they were sent; otherwise Jetty writes them in their usual
    // form.
    http.setHeaderCacheCaseSensitive(true);
    // Caching the fields that a client has sent would take 100 kB for each connection.
    http.setHeaderCacheSize(0);
    http.setRequestHeaderSize(MAX_HEADER_BYTES);
    // The read buffer is four times Jetty's default, which saves system calls. It is not larger
    // because each upload that waits for a thread holds one such buffer.
    http.setInputBufferSize(32 << 10);
    // A path may contain any key, and only KeyPath decides what it means. Nothing here maps paths
    // to files.
    http.setUriCompliance(
        new UriCompliance(
            "KEYS",
            EnumSet.of(
                UriCompliance.Violation.AMBIGUOUS_PATH_SEGMENT,
                UriCompliance.Violation.AMBIGUOUS_EMPTY_SEGMENT,
                UriCompliance.Violation.AMBIGUOUS_PATH_SEPARATOR,
                UriCompliance.Violation.AMBIGUOUS_PATH_PARAMETER,
                UriCompliance.Violation.AMBIGUOUS_PATH_ENCODING,
                UriCompliance.Violation.UTF16_ENCODINGS,
                UriCompliance.Violation.SUSPICIOUS_PATH_CHARACTERS,
                UriCompliance.Violation.ILLEGAL_PATH_CHARACTERS)));
  }
}
