package io.kittenfs.http.jetty;

import io.kittenfs.tls.NodeTls;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import org.eclipse.jetty.io.ByteBufferPool;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.ssl.SslConnection;
import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.SslConnectionFactory;
import org.eclipse.jetty.util.ssl.SslContextFactory;

/** Sets up connections over TLS. */
public final class TlsConnections {
  private TlsConnections() {}

  /** The parts of a connector, the outermost first. */
  public static ConnectionFactory[] of(NodeTls tls, ConnectionFactory http) {
    ByteBufferPool batches = BatchingSslConnection.newBatchPool();
    SslConnectionFactory outer =
        new SslConnectionFactory(sslContextFactory(tls), http.getProtocol()) {
          @Override
          protected SslConnection newSslConnection(
              Connector connector, EndPoint socket, SSLEngine engine) {
            return new BatchingSslConnection(
                connector, getSslContextFactory(), socket, engine, batches);
          }
        };
    return new ConnectionFactory[] {outer, http};
  }

  private static SslContextFactory.Server sslContextFactory(NodeTls tls) {
    SslContextFactory.Server handshakes =
        new SslContextFactory.Server() {
          /* Called for each connection, so that a new certificate is used from the next one on. */
          @Override
          public SSLContext getSslContext() {
            return tls.serverContext();
          }
        };
    handshakes.setSslContext(tls.serverContext());
    handshakes.setIncludeProtocols("TLSv1.2", "TLSv1.3");
    return handshakes;
  }
}
