package io.kittenfs.master.routes;

import io.kittenfs.access.http.Access;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.Json;
import io.kittenfs.http.Query;
import io.kittenfs.http.server.Routes;
import io.kittenfs.master.notify.Notifier;
import io.kittenfs.model.BucketName;
import io.kittenfs.wire.feed.DroppedEvents;
import java.io.IOException;

/** The route with which an admin drops the events that wait for a webhook. */
public record BacklogRoutes(Notifier notifier) {
  private static final String WEBHOOK_PARAMETER = "webhook";
  private static final String ONLY_NOTICE_PARAMETER = "only_notice";

  public void addTo(Routes routes) {
    routes
        .openTo(Access.ADMINS_AND_THEIR_SESSIONS)
        .delete(
            DroppedEvents.PATH + "{name}",
            this::dropWaitingEvents,
            WEBHOOK_PARAMETER,
            ONLY_NOTICE_PARAMETER);
  }

  private void dropWaitingEvents(Exchange exchange) throws IOException {
    Query query = exchange.query();
    String bucket = BucketName.require(exchange.pathParameter("name"));
    Json.write(
        exchange,
        200,
        notifier.dropEventsAndLossNotices(
            bucket, query.get(WEBHOOK_PARAMETER), query.flag(ONLY_NOTICE_PARAMETER)));
  }
}
