package io.kittenfs.worker.values;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.Problem;
import io.kittenfs.http.request.ByteRange;
import io.kittenfs.keys.ReadOptions;
import io.kittenfs.keys.ValueHeaders;
import io.kittenfs.keys.ValueInfo;
import io.kittenfs.model.Metadata;
import io.kittenfs.store.blob.OpenValue;
import java.io.IOException;
import java.util.Optional;

/**
 * Answers reads with a stored value, its header fields, and the conditions and range of the
 * request.
 */
final class ValueResponse {

  /** Up to this size a value is sent at once, and no thread waits until the client has it. */
  private static final int SMALL_BYTES = 32 << 10;

  private ValueResponse() {}

  /** Answers a HEAD, or a 304 or 412 if the conditions ask for it. */
  static void head(Exchange exchange, Metadata metadata) throws IOException {
    ValueInfo info = ValueInfo.of(metadata);
    if (answerConditions(exchange, ReadOptions.of(exchange), info)) {
      exchange.status(200);
      ValueHeaders.write(info, Optional.empty(), exchange::header);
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
    ValueInfo info = ValueInfo.of(found.metadata());
    ReadOptions options = ReadOptions.of(exchange);
    if (!answerConditions(exchange, options, info)) {
      return false;
    }
    ByteRange range = options.rangeOf(info);
    if (range instanceof ByteRange.Unsatisfiable) {
      Problem.unsatisfiableRange(info.size()).write(exchange);
      return false;
    }
    Optional<ByteRange.Part> part =
        range instanceof ByteRange.Part asked ? Optional.of(asked) : Optional.empty();
    long first = part.isPresent() ? part.get().first() : 0;
    long length = part.isPresent() ? part.get().length() : info.size();
    exchange.status(part.isPresent() ? 206 : 200);
    ValueHeaders.write(info, part, exchange::header);
    if (length <= SMALL_BYTES) {
      found.writeTo(exchange.output(), first, length);
      return false;
    }
    exchange.send(found.read(first, length));
    return true;
  }

  /** Answers with 304 or 412 if the conditions ask for it. Returns whether to send the value. */
  private static boolean answerConditions(Exchange exchange, ReadOptions options, ValueInfo info)
      throws IOException {
    return switch (options.check(info)) {
      case SEND -> true;
      case NOT_MODIFIED -> {
        exchange.status(304);
        ValueHeaders.write(info.validators(), exchange::header);
        yield false;
      }
      case FAILED -> {
        Problem.of(
                ErrorCode.PRECONDITION_FAILED,
                "The key's ETag is now " + info.etag() + ". Read it again without the condition.")
            .withHeader("ETag", info.etag())
            .with("etag", info.etag())
            .write(exchange);
        yield false;
      }
    };
  }
}
