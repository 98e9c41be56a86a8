package io.kittenfs.simulation.clients;

import io.kittenfs.simulation.history.Request;
import java.nio.charset.StandardCharsets;

/** A response that is never valid for a request. Fails the test. */
public final class UnexpectedAnswer extends AssertionError {
  private static final long serialVersionUID = 1L;

  private final int status;

  public UnexpectedAnswer(String node, String key, Request request, int status, byte[] body) {
    super(
        request
            + " of "
            + key
            + " on "
            + node
            + " was answered with "
            + status
            + ": "
            + new String(body, 0, Math.min(body.length, 1_000), StandardCharsets.UTF_8));
    this.status = status;
  }

  public int status() {
    return status;
  }
}
