package io.kittenfs.transport;

import io.kittenfs.text.PercentEncoding;

/** Path and query of a request, percent-encoded. Used by one thread. */
public final class RequestTarget {

  private final StringBuilder text;
  private boolean hasQuery;

  private RequestTarget(String path) {
    this.text = new StringBuilder(path);
  }

  /**
   * A route without parameters.
   *
   * @param path percent-encoded
   */
  public static RequestTarget of(String path) {
    return new RequestTarget(path);
  }

  /** A route of a worker's copy of a replicated group. */
  public static RequestTarget ofGroupRoute(int group, String subPath) {
    return of("/local/groups/" + group + "/" + subPath);
  }

  /** Adds a parameter. */
  public RequestTarget with(String name, Object value) {
    text.append(hasQuery ? '&' : '?').append(name).append('=');
    text.append(PercentEncoding.encodePath(value.toString()));
    hasQuery = true;
    return this;
  }

  @Override
  public String toString() {
    return text.toString();
  }
}
