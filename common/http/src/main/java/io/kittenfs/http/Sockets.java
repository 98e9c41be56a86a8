package io.kittenfs.http;

import org.eclipse.jetty.io.EndPoint;

/** Finds the socket below a connection of Jetty. */
public final class Sockets {
  private Sockets() {}

  /** The end point itself, or the one below its TLS. */
  public static EndPoint unwrapTls(EndPoint end) {
    return end instanceof EndPoint.Wrapper tls ? tls.unwrap() : end;
  }
}
