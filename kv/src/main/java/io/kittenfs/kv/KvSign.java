package io.kittenfs.kv;

import io.kittenfs.access.http.AccessControl;
import io.kittenfs.access.http.UrlSignature;
import io.kittenfs.api.SignedUrl;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.Json;
import java.io.IOException;

/**
 * Signs URLs that open one key without a token: {@code POST /kv:sign}. Safe for use by many
 * threads.
 */
final class KvSign {
  private final AccessControl control;

  KvSign(AccessControl control) {
    this.control = control;
  }

  /** Answers with the URL that the body describes, and with the time at which it expires. */
  void answer(Exchange exchange) throws IOException {
    SignRequest wanted = SignRequest.read(exchange);
    UrlSignature signature = control.sign(exchange, wanted.method(), wanted.key(), wanted.ttl());
    Json.write(
        exchange,
        200,
        new SignedUrl(
            SignRequest.urlOf(wanted.method(), wanted.key(), signature), signature.expiresAt()));
  }
}
