package io.kittenfs.worker.values;

import com.google.common.base.CharMatcher;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.Problem;
import io.kittenfs.http.request.ByteRange;
import io.kittenfs.http.request.Conditions;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.store.blob.OpenValue;
import java.io.IOException;
import java.util.List;

/**
 * Answers reads with a stored value, its header fields, and the conditions and range of the
 * request.
 */
final class ValueResponse {
  private static final String CACHE_CONTROL = "Cache-Control";

  /**
   * A stored page must not act in the name of its reader: it cannot run scripts, send forms or
   * ping. Its links, downloads and fonts work.
   */
  private static final String SANDBOX =
      "sandbox allow-downloads allow-popups allow-popups-to-escape-sandbox allow-same-origin;"
          + " connect-src 'none'";

  private static final CharMatcher NO_BYTE = CharMatcher.inRange((char) 0x100, Character.MAX_VALUE);

  /** Up to this size a value is sent at once, and no thread waits until the client has it. */
  private static final int SMALL_BYTES = 32 << 10;

  private ValueResponse() {}

  /** Answers a HEAD, or a 304 or 412 if the conditions ask for it. */
  static void head(Exchange exchange, Metadata metadata) throws IOException {
    if (answerConditions(exchange, metadata)) {
      describe(exchange, metadata);
      exchange.status(200);
      exchange.header("Content-Length", Long.toString(metadata.size()));
    }
  }

  /** Answers a GET with a value or a part of it, and closes it. */
  static void send(Exchange exchange, OpenValue found) throws IOException {
    send(exchange, found, () -> {});
  }

  /**
   * Answers with a value and closes it, now or when all of it is sent.
   *
   * @param first runs before the response; throws to refuse it
   */
  static void send(Exchange exchange, OpenValue found, Runnable first) throws IOException {
    boolean isOnItsWay = false;
    try {
      first.run();
      isOnItsWay = answer(exchange, found);
    } finally {
      if (!isOnItsWay) {
        found.close();
      }
    }
  }

  /** Returns whether the value is still being sent; the exchange closes it then. */
  private static boolean answer(Exchange exchange, OpenValue found) throws IOException {
    Metadata metadata = found.metadata();
    if (!answerConditions(exchange, metadata)) {
      return false;
    }
    List<String> asked =
        Conditions.rangeCounts(exchange, metadata) ? exchange.headers("Range") : List.of();
    ByteRange range = ByteRange.of(asked, metadata.size());
    if (range instanceof ByteRange.Unsatisfiable) {
      Problem.unsatisfiableRange(metadata.size()).write(exchange);
      return false;
    }
    long first = 0;
    long length = metadata.size();
    exchange.status(200);
    if (range instanceof ByteRange.Part part) {
      first = part.first();
      length = part.length();
      exchange.status(206);
      exchange.header("Content-Range", part.contentRange(metadata.size()));
    }
    describe(exchange, metadata);
    exchange.header("Content-Length", Long.toString(length));
    if (length <= SMALL_BYTES) {
      found.writeTo(exchange.output(), first, length);
      return false;
    }
    exchange.send(found.read(first, length));
    return true;
  }

  /** Answers with 304 or 412 if the conditions ask for it. Returns whether to send the value. */
  private static boolean answerConditions(Exchange exchange, Metadata metadata) throws IOException {
    return switch (Conditions.ofRead(exchange, metadata)) {
      case SEND -> true;
      case NOT_MODIFIED -> {
        exchange.status(304);
        validators(exchange, metadata);
        yield false;
      }
      case FAILED -> {
        Problem.of(
                ErrorCode.PRECONDITION_FAILED,
                "The key's ETag is now "
                    + metadata.etag()
                    + ". Read it again without the condition.")
            .withHeader("ETag", metadata.etag())
            .with("etag", metadata.etag())
            .write(exchange);
        yield false;
      }
    };
  }

  private static void validators(Exchange exchange, Metadata metadata) {
    exchange.header("ETag", metadata.etag());
    metadata.md5().ifPresent(md5 -> exchange.header(RepresentationFields.MD5, md5));
    exchange.header("Last-Modified", Conditions.httpDate(metadata.modified()));
    exchange.header(
        CACHE_CONTROL, metadata.fields().values().getOrDefault(CACHE_CONTROL, "no-cache"));
    metadata.expires().ifPresent(end -> exchange.header("Expires", Conditions.httpDate(end)));
  }

  private static void describe(Exchange exchange, Metadata metadata) {
    validators(exchange, metadata);
    metadata.fields().values().forEach((name, value) -> exchange.header(name, wire(value)));
    exchange.header("Repr-Digest", metadata.reprDigest());
    exchange.header("Accept-Ranges", "bytes");
    exchange.header("X-Content-Type-Options", "nosniff");
    exchange.header("Content-Security-Policy", SANDBOX);
  }

  /**
   * The characters of a field that have a byte in ISO 8859-1. Values stored by releases of November
   * 2026 may have fields beyond ASCII.
   */
  private static String wire(String value) {
    return NO_BYTE.replaceFrom(value, '?');
  }
}
