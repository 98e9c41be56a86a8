package io.kittenfs.access.http;

import io.kittenfs.http.Exchange;
import io.kittenfs.http.LogText;
import io.kittenfs.http.RequestNotes;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes to the log of a node who changed something about the cluster. */
public final class AdminLog {
  private static final Logger LOG = LoggerFactory.getLogger(AdminLog.class);
  private static final int MAX_TARGET_LENGTH = 200;

  private AdminLog() {}

  /**
   * Logs a change that has ended, if it was {@link RequestNotes#administers noted}. Failed ones are
   * logged too, since they may have taken effect.
   */
  public static void ended(Exchange exchange, int status) {
    exchange
        .notes()
        .takeAdministrator()
        .ifPresent(
            sender ->
                write(
                    exchange,
                    sender.equals(RequestNotes.Sender.SECRET)
                        ? Caller.OPERATOR.name()
                        : "token " + sender.author(),
                    status));
  }

  private static void write(Exchange exchange, String admin, int status) {
    LOG.info(
        "{} {} by {} from {}: {}",
        exchange.method(),
        target(exchange),
        admin,
        exchange.remoteAddress(),
        status);
  }

  /**
   * The target of a request, in a form that cannot look like two lines of the log, and that a
   * reader of the log cannot send again.
   */
  private static String target(Exchange exchange) {
    String query = exchange.query().raw();
    String target =
        LogText.withoutCredentials(exchange.rawPath() + (query.isEmpty() ? "" : "?" + query));
    return LogText.visible(target.substring(0, Math.min(MAX_TARGET_LENGTH, target.length())));
  }
}
