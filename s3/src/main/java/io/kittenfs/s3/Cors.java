package io.kittenfs.s3;

import com.google.common.net.HttpHeaders;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.access.AccessControl;
import io.kittenfs.http.access.BrowserGuard;
import io.kittenfs.s3.protocol.S3Error;

/**
 * What pages of other sites may do (CORS). With a secret they may use signed URLs and forms: the
 * signature gives the right, not the visitor's browser. Without one, any signature is accepted, so
 * they may not change anything or read a response.
 */
final class Cors {
  private Cors() {}

  /** Lets a page read the response, or refuses its request. */
  static void admit(Exchange exchange, AccessControl control) {
    if (control.isOpen()) {
      BrowserGuard.refuseForeignOrigin(exchange);
    } else {
      // Also without an Origin: a browser uses the answer for a picture again when a script fetches
      // it.

      BrowserGuard.shareWithAllSites(exchange);
    }
  }

  /** Answers the OPTIONS with which a browser asks whether it may send a request. */
  static void answerPreflight(Exchange exchange, AccessControl control) {
    if (exchange.header(HttpHeaders.ORIGIN).isEmpty()) {
      throw new S3Error(400, "BadRequest", "OPTIONS needs an Origin.");
    }
    if (control.isOpen()) {
      throw S3Error.denied("Pages of other sites can use only a cluster with a secret.");
    }
    exchange.header(HttpHeaders.ACCESS_CONTROL_ALLOW_METHODS, "*");
    // The star does not cover Authorization.
    exchange.header(HttpHeaders.ACCESS_CONTROL_ALLOW_HEADERS, "*, Authorization");
    exchange.status(200);
  }
}
