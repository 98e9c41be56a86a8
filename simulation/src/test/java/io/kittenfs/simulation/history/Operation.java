package io.kittenfs.simulation.history;

import java.util.Locale;

/**
 * A request and its response.
 *
 * @param client number of the client, which sends one request at a time
 * @param via URL or name of the node that received the request
 * @param key key of the request
 * @param request the request
 * @param answer the response
 * @param start nanoseconds since the start of the history, measured before the first byte was sent
 * @param end the same, measured after the last byte of the response, or when the client gave up
 */
public record Operation(
    int client, String via, String key, Request request, Answer answer, long start, long end) {

  /** Whether the operation can have had an effect, or reveals the state. */
  boolean counts() {
    boolean unansweredRead = request instanceof Request.Get && isOpen();
    return !unansweredRead && !(answer instanceof Answer.NothingDone);
  }

  /** Whether it is unknown if and when the operation took effect. */
  boolean isOpen() {
    return answer instanceof Answer.Unknown;
  }

  /** The condition of the request; reads have none. */
  Condition condition() {
    if (request instanceof Request.Put put) {
      return put.condition();
    } else if (request instanceof Request.Delete delete) {
      return delete.condition();
    } else {
      return new Condition.Always();
    }
  }

  /** One human-readable line, with times in milliseconds. */
  @Override
  public String toString() {
    return String.format(
        Locale.ROOT,
        "%10.3f–%-10.3f client %d via %s: %s → %s",
        start / 1e6,
        end / 1e6,
        client,
        via,
        request,
        answer);
  }
}
