package io.kittenfs.master.routes;

import static io.kittenfs.error.KittenException.invalid;

import io.kittenfs.access.http.Access;
import io.kittenfs.access.http.AccessControl;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.Json;
import io.kittenfs.http.server.Routes;
import io.kittenfs.master.events.EventHistory;
import java.io.IOException;
import java.util.List;

/** The route {@code GET /events}: the latest events as a list, or a live feed. */
public final class EventRoutes {
  private static final String LAST_EVENT_ID_HEADER = "Last-Event-ID";

  private final EventHistory history;
  private final LiveFeeds feeds;

  public EventRoutes(EventHistory history, LiveFeeds feeds) {
    this.history = history;
    this.feeds = feeds;
  }

  public void addTo(Routes routes) {
    routes.openTo(Access.READERS).get("/events", exchange -> send(exchange, routes.control()));
  }

  private List<EventHistory.Event> visibleEventsAfter(
      long id, Exchange exchange, AccessControl control) {
    boolean showsPaths = control.mayRead(exchange, "");
    return history.after(id).stream()
        .filter(
            event -> event.prefix().map(prefix -> control.mayRead(exchange, prefix)).orElse(true))
        .map(event -> showsPaths ? event : event.withoutPaths())
        .toList();
  }

  private void send(Exchange exchange, AccessControl control) throws IOException {
    long last = lastEventId(exchange);
    if (!LiveFeeds.isStreamRequested(exchange)) {
      Json.write(exchange, 200, visibleEventsAfter(last, exchange, control));
      return;
    }
    long[] told = {last};
    feeds.run(
        exchange,
        feed -> {
          for (EventHistory.Event event : visibleEventsAfter(told[0], exchange, control)) {
            feed.send(event.id(), event);
            told[0] = event.id();
          }
          return true;
        });
  }

  /** The last event that the client has; browsers send its id when they reconnect. */
  private static long lastEventId(Exchange exchange) {
    String id = exchange.header(LAST_EVENT_ID_HEADER).orElse("0");
    if (!id.matches("[0-9]{1,18}")) {
      throw invalid(
          LAST_EVENT_ID_HEADER
              + " must be the id of an event, which is a number. Omit it to get all events.");
    }
    return Long.parseLong(id);
  }
}
