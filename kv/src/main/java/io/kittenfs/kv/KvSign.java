package io.kittenfs.kv;

import io.kittenfs.api.SignedUrl;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.Json;
import io.kittenfs.http.JsonBodies;
import io.kittenfs.http.access.AccessControl;
import io.kittenfs.http.access.UrlSignature;
import io.kittenfs.http.request.KeyPath;
import io.kittenfs.model.DurationText;
import io.kittenfs.model.Key;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/**
 * Signs URLs that open one key without a token: {@code POST /kv:sign}. Safe for use by many
 * threads.
 */
final class KvSign {
  /** Room for a key with each byte escaped as in JSON, and for the rest. */
  private static final int BODY_LIMIT = 8 << 10;

  private static final Set<String> FIELDS = Set.of("key", "method", "ttl");
  private static final Set<String> METHODS = Set.of("GET", "PUT", "DELETE");
  private static final String EXPLANATION =
      "Send a JSON object such as {\"key\": \"photos/cat.jpg\", \"method\": \"GET\", \"ttl\":"
          + " \"1h\"}. The method is GET, PUT or DELETE.";

  private final AccessControl control;

  KvSign(AccessControl control) {
    this.control = control;
  }

  private record Wanted(String key, String method, String ttl) {}

  /** Answers with the URL that the body describes, and with the time at which it expires. */
  void answer(Exchange exchange) throws IOException {
    byte[] body = JsonBodies.body(exchange, BODY_LIMIT, EXPLANATION);
    Wanted wanted = JsonBodies.parseOnly(body, Wanted.class, FIELDS, EXPLANATION);
    if (wanted.key() == null || wanted.method() == null || !METHODS.contains(wanted.method())) {
      throw invalid();
    }
    Key key = Key.of(wanted.key());
    Duration ttl =
        Optional.ofNullable(wanted.ttl()).flatMap(DurationText::parse).orElseThrow(KvSign::invalid);
    UrlSignature signature = control.sign(exchange, wanted.method(), key.text(), ttl);
    Json.write(exchange, 200, new SignedUrl(url(key.text(), signature), signature.end()));
  }

  private static KittenException invalid() {
    return KittenException.invalid(EXPLANATION);
  }

  private static String url(String key, UrlSignature signature) {
    return KeyPath.target(key) + (KeyPath.isSafeFor(key) ? "?" : "&") + signature.query();
  }
}
