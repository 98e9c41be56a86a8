package io.kittenfs.http.body;

/**
 * Thrown when a route reads a small body that is still arriving. Routes change nothing before they
 * read the body, so the route is abandoned, and runs again when the body is complete.
 */
public final class BodyAwaitedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public BodyAwaitedException() {
    super("the body is on its way", null, false, false);
  }
}
