package io.kittenfs.transport;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.tls.CertificateDates;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.UnknownHostException;
import java.util.Optional;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLPeerUnverifiedException;

/**
 * Another node sent no usable response: it was not reached, was too slow, broke the connection, or
 * is not the intended node.
 */
public final class NodeUnreachableException extends KittenException {
  private static final long serialVersionUID = 1L;

  private final boolean neverSent;
  private final boolean reachedWrongNode;

  /** No response came from this node, for this cause. */
  public NodeUnreachableException(String node, IOException cause) {
    super(ErrorCode.BAD_GATEWAY, "The server at " + node + advice(cause), cause);
    this.neverSent =
        isUntrusted(cause)
            || cause instanceof ConnectException
            || cause instanceof UnknownHostException
            || cause instanceof NoRouteToHostException;
    this.reachedWrongNode = false;
  }

  private static String advice(IOException cause) {
    Optional<String> dates = CertificateDates.problem(cause);
    if (dates.isPresent()) {
      return " has a certificate that " + dates.get() + ". " + CertificateDates.remedy();
    }
    return isUntrusted(cause)
        ? " has no trusted certificate for that name. With kittenfs serve, both machines"
            + " need the same KITTEN_CLUSTER_SECRET, and the address must be that of its"
            + " --host. Otherwise check its --tls-cert, and --tls-ca of the server that"
            + " connects to it."
        : " cannot be reached. Check that it is running, then try again.";
  }

  /** Whether nothing was sent because the node could not prove its identity. */
  public static boolean isUntrusted(Throwable cause) {
    return cause instanceof SSLHandshakeException || cause instanceof SSLPeerUnverifiedException;
  }

  /**
   * Creates the exception for a node that cannot be used. {@code what} completes the message, which
   * begins with "The node at" and the node's address.
   */
  public NodeUnreachableException(String node, String what) {
    this(node, what, false);
  }

  private NodeUnreachableException(String node, String what, boolean reachedWrongNode) {
    super(ErrorCode.BAD_GATEWAY, "The server at " + node + " " + what);
    this.neverSent = false;
    this.reachedWrongNode = reachedWrongNode;
  }

  /** Another node than the intended one answers at that address, and did nothing. */
  static NodeUnreachableException wrongNode(String node, String detail) {
    return new NodeUnreachableException(node, "is not the intended one. " + detail, true);
  }

  /** Whether the request was certainly not sent: only then may a write be sent again. */
  public boolean neverSent() {
    return neverSent;
  }

  /** Whether another node answers at that address, so that nothing was done. */
  public boolean isWrongNode() {
    return reachedWrongNode;
  }
}
