package io.kittenfs.kv.watch;

import io.kittenfs.access.http.Access;
import io.kittenfs.access.http.AccessControl;
import io.kittenfs.feed.FeedReader;
import io.kittenfs.feed.Subscriber;
import io.kittenfs.http.AsyncExchange;
import io.kittenfs.http.Json;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.eclipse.jetty.io.Content;

/** The subscriber that sends changes to the client of one {@code /kv:changes} request. */
record FeedClient(
    AsyncExchange exchange,
    AccessControl control,
    String prefix,
    FeedFormat format,
    Duration maxWait)
    implements Subscriber {
  @Override
  public Optional<Duration> pageWait() {
    return format == FeedFormat.PAGE ? Optional.of(maxWait) : Optional.empty();
  }

  @Override
  public Duration heartbeat() {
    return Duration.ofSeconds(15);
  }

  @Override
  public void requireAccess() {
    control.require(exchange, Access.PER_FEED, prefix);
  }

  @Override
  public CompletableFuture<?> send(FeedReader.Page page) {
    format.begin(exchange);
    return format == FeedFormat.PAGE
        ? exchange.send(Content.Source.from(ByteBuffer.wrap(Json.bytes(page, exchange.query()))))
        : exchange.sendPiece(format.encodePage(page));
  }

  @Override
  public CompletableFuture<?> fail(Throwable failure) {
    return format.fail(exchange, failure);
  }
}
