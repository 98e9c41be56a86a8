package io.kittenfs.http;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;

/** A route that begins on a thread that may wait, and may answer long after it has returned. */
@FunctionalInterface
public interface AsyncRoute {
  /** Completes when the response is in the exchange, or sent. */
  CompletableFuture<?> answer(AsyncExchange exchange) throws IOException;
}
