package io.kittenfs.http.server;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.access.BrowserGuard;
import io.kittenfs.http.request.TransferCodings;

/** Checks every request before its route runs. Immutable. */
final class Guards {
  /** Replaces bytes in a request target that are not UTF-8. */
  private static final char REPLACEMENT = '\ufffd';

  private final HostGuard hosts;
  private final RecipientGuard recipient;

  Guards(HostGuard hosts, RecipientGuard recipient) {
    this.hosts = hosts;
    this.recipient = recipient;
  }

  /**
   * Checks a request.
   *
   * @throws KittenException FORBIDDEN, INVALID_REQUEST, NOT_IMPLEMENTED or MISDIRECTED when it must
   *     not pass
   */
  void check(Exchange exchange) {
    check(exchange, false);
  }

  /**
   * The same for the route with this path. That of S3 decides by itself about pages of other sites.
   */
  void check(Exchange exchange, String route) {
    check(exchange, route.equals(Routes.AWS));
  }

  private void check(Exchange exchange, boolean isForAnySite) {
    if (exchange.header("X-HTTP-Method-Override").isPresent()) {
      throw new KittenException(
          ErrorCode.INVALID_REQUEST,
          "X-HTTP-Method-Override is not supported. Send the method itself.");
    }
    TransferCodings.check(exchange);
    requireUtf8(exchange);
    hosts.check(exchange);
    if (!isForAnySite) {
      BrowserGuard.refuseForeignOrigin(exchange);
    }
    recipient.check(exchange);
  }

  /** Refuses invalid UTF-8: keys that differ only in such bytes would be one. */
  private static void requireUtf8(Exchange exchange) {
    if (exchange.rawPath().indexOf(REPLACEMENT) >= 0
        || exchange.query().raw().indexOf(REPLACEMENT) >= 0) {
      throw new KittenException(
          ErrorCode.INVALID_REQUEST,
          "The request target is not valid UTF-8. Percent-encode its UTF-8 bytes, those of"
              + " U+FFFD too.");
    }
    exchange.query().requireWellFormed();
  }
}
