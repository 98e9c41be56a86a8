package io.kittenfs.kv.watch;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.feed.FeedReader;
import io.kittenfs.http.AsyncExchange;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.Failures;
import io.kittenfs.http.Problem;
import io.kittenfs.http.request.Accept;
import io.kittenfs.wire.WireJson;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** The forms in which a client gets changes. */
enum FeedFormat {
  PAGE("application/json"),
  LINES("application/x-ndjson"),
  EVENTS("text/event-stream");

  /** The pause after which an {@code EventSource} connects again after a problem. */
  private static final int RETRY_MILLIS = 2_000;

  private final String contentType;

  FeedFormat(String contentType) {
    this.contentType = contentType;
  }

  static FeedFormat of(Exchange exchange) {
    return Stream.of(EVENTS, LINES)
        .filter(format -> Accept.of(exchange).asksFor(format.contentType))
        .findFirst()
        .orElse(PAGE);
  }

  /** Sets the status and headers of the response, unless they have been sent. */
  void begin(Exchange exchange) {
    if (!exchange.committed()) {
      exchange.begin(200, contentType);
      // Without this header, an nginx proxy would delay events until its buffer is full.
      exchange.header("X-Accel-Buffering", "no");
    }
  }

  /** A page of a stream: its changes, then its cursor. */
  byte[] encodePage(FeedReader.Page page) {
    StringBuilder text = new StringBuilder();
    page.changes().forEach(change -> text.append(formatItem("", change.json())));
    return text.append(
            formatItem("id: " + page.cursor() + "\nevent: cursor\n", json(page.withoutChanges())))
        .toString()
        .getBytes(StandardCharsets.UTF_8);
  }

  /**
   * Ends a stream with a failure. If the failure should be reported by the HTTP status instead, the
   * returned future fails with it.
   */
  CompletableFuture<?> fail(AsyncExchange exchange, Throwable failure) {
    if (!exchange.committed() && !needsEvent(failure)) {
      return CompletableFuture.failedFuture(failure);
    }
    begin(exchange);
    Problem problem = Failures.problem(exchange, failure);
    String fields =
        problem.status() == ErrorCode.GONE.status()
            ? "event: gone\n"
            : "retry: " + RETRY_MILLIS + "\nevent: problem\n";
    return exchange.sendPiece(
        formatItem(fields, json(problem.document(exchange.requestId())))
            .getBytes(StandardCharsets.UTF_8));
  }

  /**
   * Whether a failure must be sent as an event. Any status but 200 closes an {@code EventSource}
   * permanently, without telling the page why, which suits only a request that is invalid or
   * forbidden.
   */
  private boolean needsEvent(Throwable failure) {
    return this == EVENTS
        && failure instanceof KittenException refusal
        && (refusal.code() == ErrorCode.GONE || refusal.code() == ErrorCode.UNAVAILABLE);
  }

  private String formatItem(String sseFieldLines, String json) {
    return this == EVENTS ? sseFieldLines + "data: " + json + "\n\n" : json + "\n";
  }

  private static String json(Object document) {
    return new String(WireJson.write(document), StandardCharsets.UTF_8);
  }
}
