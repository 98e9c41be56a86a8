package io.kittenfs.feed;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A client of the feed, as its protocol serves it. Used by one thread at a time. */
public interface Subscriber {
  /** How long its only page waits for a change; empty if it gets a stream. */
  Optional<Duration> pageWait();

  /** The longest silence of its stream. */
  Duration heartbeat();

  /** Throws if it may no longer read the feed: its token may have been deleted. */
  void requireAccess();

  /** Completes when the next page may follow. */
  CompletableFuture<?> send(FeedReader.Page page);

  /** Ends the response with a failure. If the result fails, the server reports that instead. */
  CompletableFuture<?> fail(Throwable failure);
}
