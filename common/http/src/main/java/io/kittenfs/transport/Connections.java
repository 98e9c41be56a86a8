package io.kittenfs.transport;

import io.kittenfs.model.cluster.NodeUrl;
import java.io.Closeable;
import java.util.concurrent.Executor;
import org.eclipse.jetty.client.Request;

/** The connections of a node to other nodes. Thread-safe. */
public interface Connections extends Closeable {
  /** A request to a node, without header fields. */
  Request newRequest(NodeUrl node);

  /** Sets the deadline and the idle timeout of a request that is about to be sent. */
  Request prepare(Request request, Timeouts timeouts);

  /**
   * The executor for processing the response to a request. Its tasks may take long, but must not
   * wait.
   */
  Executor executor(Request request);

  /** Aborts running requests. Idempotent. */
  @Override
  void close();
}
