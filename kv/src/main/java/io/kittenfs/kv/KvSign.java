package io.kittenfs.kv;

import io.kittenfs.access.http.AccessControl;
import io.kittenfs.access.http.UrlSignature;
import io.kittenfs.api.SignedUrl;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.Json;
import io.kittenfs.http.JsonBodies;
import io.kittenfs.http.request.KeyPath;
import io.kittenfs.kv.zip.ZipRoute;
import io.kittenfs.model.Key;
import io.kittenfs.text.DurationText;
import io.kittenfs.text.PercentEncoding;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/**
 * Signs URLs that open one key without a token: {@code POST /kv:sign}. Safe for use by many
 * threads.
 */
final class KvSign {
  /** Room for a key in which every byte is escaped for JSON, and for the other fields. */
  private static final int BODY_LIMIT = 8 << 10;

  private static final Set<String> FIELDS = Set.of("key", "method", "ttl");
  private static final Set<String> METHODS =
      Set.of("GET", "PUT", "DELETE", UrlSignature.ZIP_PSEUDO_METHOD);
  private static final String INVALID_BODY_MESSAGE =
      "Send a JSON object such as {\"key\": \"photos/cat.jpg\", \"method\": \"GET\", \"ttl\":"
          + " \"1h\"}. The method is GET, PUT, DELETE or, for a folder, ZIP.";

  private final AccessControl control;

  KvSign(AccessControl control) {
    this.control = control;
  }

  private record Wanted(String key, String method, String ttl) {}

  /** Answers with the URL that the body describes, and with the time at which it expires. */
  void answer(Exchange exchange) throws IOException {
    byte[] body = JsonBodies.body(exchange, BODY_LIMIT, INVALID_BODY_MESSAGE);
    Wanted wanted = JsonBodies.parseStrictly(body, Wanted.class, FIELDS, INVALID_BODY_MESSAGE);
    if (wanted.key() == null || wanted.method() == null || !METHODS.contains(wanted.method())) {
      throw invalidBodyError();
    }
    boolean isZip = wanted.method().equals(UrlSignature.ZIP_PSEUDO_METHOD);
    String key = isZip ? ZipRoute.requireFolder(wanted.key()) : Key.of(wanted.key()).text();
    Duration ttl =
        Optional.ofNullable(wanted.ttl())
            .flatMap(DurationText::parse)
            .orElseThrow(KvSign::invalidBodyError);
    UrlSignature signature = control.sign(exchange, wanted.method(), key, ttl);
    String target =
        isZip ? ZipRoute.PATH + "?prefix=" + PercentEncoding.encode(key) : KeyPath.target(key);
    Json.write(
        exchange,
        200,
        new SignedUrl(
            target + (target.contains("?") ? "&" : "?") + signature.query(),
            signature.expiresAt()));
  }

  private static KittenException invalidBodyError() {
    return KittenException.invalid(INVALID_BODY_MESSAGE);
  }
}
