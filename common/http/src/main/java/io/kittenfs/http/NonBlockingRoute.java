package io.kittenfs.http;

import io.kittenfs.error.KittenException;
import io.kittenfs.model.Key;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;

/**
 * Answers the common requests of one method and path that name a key, without a waiting thread. All
 * others are left to the {@link KeyRoute} of the same path. Safe for use by many threads.
 */
@FunctionalInterface
public interface NonBlockingRoute {
  /** The result of a route that has answered the request. */
  CompletableFuture<Boolean> ANSWERED = CompletableFuture.completedFuture(true);

  /**
   * The result of a route that did nothing, so that the request must be handled again on a thread
   * that may block.
   */
  CompletableFuture<Boolean> NEEDS_THREAD = CompletableFuture.completedFuture(false);

  /**
   * Answers a request about a key. Runs on a thread that other connections need: it must not wait
   * for another node, for the client, or for a write to the disk.
   *
   * @param body all of the request's body; empty when it has none
   * @return completes with whether the response is in the exchange; if not, nothing happened. Fails
   *     with what this may throw
   * @throws KittenException for a refusal. Most refusals make the request run again in the {@link
   *     KeyRoute}. Only UNAUTHENTICATED, FORBIDDEN and the unknown outcome of a write go to the
   *     client at once
   * @throws IOException when the connection fails
   */
  CompletableFuture<Boolean> answer(AsyncExchange exchange, Key key, byte[] body)
      throws IOException;
}
