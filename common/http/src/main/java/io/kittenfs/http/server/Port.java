package io.kittenfs.http.server;

import io.kittenfs.access.http.AccessControl;
import io.kittenfs.model.cluster.NodeIdentity;
import io.kittenfs.model.cluster.NodeUrl;
import io.kittenfs.tls.NodeTls;
import java.io.Closeable;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A port that a node holds before it answers there. A node takes its port first, so that it leaves
 * no directory behind when the port is not available.
 */
public interface Port extends Closeable {
  /** What answers on a port. Closing lets the requests in flight finish. */
  interface Service extends Closeable {
    /** All routes in alphabetical order, as methods with paths such as {@code GET /kv/{key}}. */
    List<String> routes();
  }

  /** Its URL, such as {@code http://127.0.0.1:3000}, also when any free port was requested. */
  NodeUrl url();

  /**
   * Starts to answer. The service closes the port and {@code tls}, also when it does not start.
   *
   * @param tls its certificate, used if the settings ask for TLS
   * @param self the identity of this node, which refuses requests that other nodes meant for
   *     another one
   * @param control decides who may use which route
   * @param routes adds the routes
   */
  Service serve(
      NodeTls tls, Supplier<NodeIdentity> self, AccessControl control, Consumer<Routes> routes);
}
