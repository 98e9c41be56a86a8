package io.kittenfs.kv.watch;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.Problem;
import io.kittenfs.http.request.Accept;
import io.kittenfs.wire.WireJson;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;

/** The forms in which a client gets changes. */
enum FeedFormat {
  PAGE("application/json"),
  LINES("application/x-ndjson"),
  EVENTS("text/event-stream");

  final String type;

  FeedFormat(String type) {
    this.type = type;
  }

  static FeedFormat of(Exchange exchange) {
    return Stream.of(EVENTS, LINES)
        .filter(format -> Accept.of(exchange).asksFor(format.type))
        .findFirst()
        .orElse(PAGE);
  }

  /** A page of a stream: its changes, then its cursor. */
  byte[] piece(FeedReader.Page page) {
    StringBuilder text = new StringBuilder();
    page.changes().forEach(change -> text.append(item("", change.json())));
    return text.append(
            item("id: " + page.cursor() + "\nevent: cursor\n", json(page.withoutChanges())))
        .toString()
        .getBytes(StandardCharsets.UTF_8);
  }

  /** The end of a stream that has failed. */
  byte[] piece(Problem problem, String requestId) {
    return item(
            problem.status() == ErrorCode.GONE.status() ? "event: gone\n" : "event: problem\n",
            json(problem.document(requestId)))
        .getBytes(StandardCharsets.UTF_8);
  }

  private String item(String fields, String json) {
    return this == EVENTS ? fields + "data: " + json + "\n\n" : json + "\n";
  }

  private static String json(Object document) {
    return new String(WireJson.write(document), StandardCharsets.UTF_8);
  }
}
