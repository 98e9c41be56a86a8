package io.kittenfs.http.server;

/**
 * Thrown when a route reads a small body that is still arriving. Routes change nothing before they
 * read the body, so the route is abandoned, and runs again when the body is complete.
 */
final class BodyAwaitedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  BodyAwaitedException() {
    super("the body is on its way", null, false, false);
  }
}
