package io.kittenfs.feed;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A client of the feed, with the protocol in which it is served. Used by one thread at a time. */
public interface Subscriber {
  /**
   * How long a client that gets a single page waits for a change; empty if the client gets a
   * stream.
   */
  Optional<Duration> pageWait();

  /** The longest time for which the client's stream may be silent. */
  Duration heartbeat();

  /**
   * Throws if the client may no longer read the feed, for example because its token was deleted.
   */
  void requireAccess();

  /** Sends a page. The result completes when the next page may follow. */
  CompletableFuture<?> send(FeedReader.Page page);

  /**
   * Ends the response with a failure. If the returned future fails, the server reports the future's
   * failure instead.
   */
  CompletableFuture<?> fail(Throwable failure);
}
