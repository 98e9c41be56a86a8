package io.kittenfs.simulation.clients;

import io.kittenfs.simulation.history.Answer;
import io.kittenfs.simulation.history.Request;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/** Sends requests for keys to nodes and interprets the responses. Thread-safe. */
@FunctionalInterface
public interface KeySender {
  /**
   * Sends one request.
   *
   * @param node URL of the node
   * @param key letters, digits, dots and slashes
   * @param request what to do with the key
   * @param size number of bytes of a value after its name
   * @throws UnexpectedAnswer if the response is not possible for this request
   */
  Answer send(String node, String key, Request request, int size);

  /** Pauses the client that calls. */
  default void pause(Duration length) {
    LockSupport.parkNanos(length.toNanos());
  }
}
