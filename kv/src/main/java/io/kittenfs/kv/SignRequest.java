package io.kittenfs.kv;

import io.kittenfs.access.http.UrlSignature;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.Exchange;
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
 * The body of a request for a signed URL. Immutable.
 *
 * @param key a key, or for the method ZIP the prefix of a folder
 */
public record SignRequest(String method, String key, Duration ttl) {
  /** Room for a key in which every byte is escaped for JSON, and for the other fields. */
  private static final int BODY_LIMIT = 8 << 10;

  private static final Set<String> FIELDS = Set.of("key", "method", "ttl");
  private static final Set<String> METHODS =
      Set.of("GET", "PUT", "DELETE", UrlSignature.ZIP_PSEUDO_METHOD);
  private static final String INVALID_BODY_MESSAGE =
      "Send a JSON object such as {\"key\": \"photos/cat.jpg\", \"method\": \"GET\", \"ttl\":"
          + " \"1h\"}. The method is GET, PUT, DELETE or, for a folder, ZIP.";

  private record Body(String key, String method, String ttl) {}

  /** Reads and validates the body of a request. */
  public static SignRequest read(Exchange exchange) throws IOException {
    byte[] json = JsonBodies.body(exchange, BODY_LIMIT, INVALID_BODY_MESSAGE);
    Body body = JsonBodies.parseStrictly(json, Body.class, FIELDS, INVALID_BODY_MESSAGE);
    if (body.key() == null || body.method() == null || !METHODS.contains(body.method())) {
      throw KittenException.invalid(INVALID_BODY_MESSAGE);
    }
    return new SignRequest(
        body.method(),
        isZip(body.method()) ? ZipRoute.requireFolder(body.key()) : Key.of(body.key()).text(),
        Optional.ofNullable(body.ttl())
            .flatMap(DurationText::parse)
            .orElseThrow(() -> KittenException.invalid(INVALID_BODY_MESSAGE)));
  }

  /** The path and the query of a signed URL. */
  public static String urlOf(String method, String key, UrlSignature signature) {
    String target =
        isZip(method)
            ? ZipRoute.PATH + "?prefix=" + PercentEncoding.encode(key)
            : KeyPath.target(key);
    return target + (target.contains("?") ? "&" : "?") + signature.query();
  }

  private static boolean isZip(String method) {
    return method.equals(UrlSignature.ZIP_PSEUDO_METHOD);
  }
}
