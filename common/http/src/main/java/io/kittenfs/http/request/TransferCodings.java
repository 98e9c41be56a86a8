package io.kittenfs.http.request;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.Exchange;
import java.util.List;

/**
 * Refuses bodies with a transfer coding other than chunked (RFC 9112, section 6.1): the HTTP server
 * decodes only that one, and would pass on others undecoded.
 */
public final class TransferCodings {
  private TransferCodings() {}

  /** Throws NOT_IMPLEMENTED if the request has a transfer coding other than chunked. */
  public static void check(Exchange exchange) {
    List<String> codings = exchange.headers("Transfer-Encoding");
    if (!codings.isEmpty() && !String.join(",", codings).strip().equalsIgnoreCase("chunked")) {
      throw new KittenException(
          ErrorCode.NOT_IMPLEMENTED,
          "The only supported transfer coding is chunked. Send compressed data with"
              + " Content-Encoding; nothing was stored.");
    }
  }
}
