package io.kittenfs.http;

import java.util.concurrent.CompletableFuture;
import org.eclipse.jetty.io.Content;

/** An exchange that can pass on the response of another node without a waiting thread. */
public interface AsyncExchange extends Exchange {
  /**
   * Sends the content of a source as the body of the response, as fast as the client takes it. Set
   * status and header fields before.
   *
   * @return completes with true once all of it is sent, or exceptionally when the source or the
   *     client fails
   */
  CompletableFuture<Boolean> send(Content.Source body);

  /**
   * Sends a piece of the body at once. Completes when the next one may follow, or exceptionally if
   * the client is gone.
   */
  CompletableFuture<?> sendPiece(byte[] piece);

  /**
   * Declares that this request, which has no body, waits. Its connection does not time out until
   * the response begins. Call it at most once, before another thread can answer.
   *
   * @param interrupt runs if the client leaves, or sends another request that this one would hold
   *     up; possibly at once, or after the response. It must not block, and should cause the
   *     response
   */
  void beginWait(Runnable interrupt);
}
