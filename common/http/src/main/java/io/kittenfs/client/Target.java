package io.kittenfs.client;

import io.kittenfs.model.PercentEncoding;

/** Path and query of a request, percent-encoded. Used by one thread. */
public final class Target {

  private final StringBuilder text;
  private boolean hasQuery;

  private Target(String path) {
    this.text = new StringBuilder(path);
  }

  /**
   * A route without parameters.
   *
   * @param path percent-encoded
   */
  public static Target of(String path) {
    return new Target(path);
  }

  /** A route of a worker's copy of a replicated group. */
  public static Target ofGroup(int group, String what) {
    return of("/local/groups/" + group + "/" + what);
  }

  /** Adds a parameter. */
  public Target with(String name, Object value) {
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
