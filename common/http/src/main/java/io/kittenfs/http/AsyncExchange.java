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
   * Marks this request, which must have no body, as a long poll: its connection does not time out
   * until the response begins. Call this at most once, and before another thread can send the
   * response.
   *
   * @param interrupt runs if the client leaves, or sends another request that this one would hold
   *     up; possibly at once, or after the response. It must not block, and should cause the
   *     response
   */
  void beginWait(Runnable interrupt);
}
