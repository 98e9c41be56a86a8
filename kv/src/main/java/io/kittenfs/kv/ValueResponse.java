package io.kittenfs.kv;

import io.kittenfs.access.http.VisibleFields;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.error.PreconditionFailedException;
import io.kittenfs.error.UnsatisfiableRangeException;
import io.kittenfs.http.AsyncExchange;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.NonBlockingRoute;
import io.kittenfs.http.Problem;
import io.kittenfs.http.request.ByteRange;
import io.kittenfs.http.request.MediaTypes;
import io.kittenfs.keys.DueRemovals;
import io.kittenfs.keys.NotModifiedException;
import io.kittenfs.keys.ReadSource;
import io.kittenfs.keys.ReplayableBody;
import io.kittenfs.keys.Value;
import io.kittenfs.keys.ValueHeaders;
import io.kittenfs.keys.ValueInfo;
import io.kittenfs.keys.ValueReceiver;
import io.kittenfs.model.Key;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.model.bucket.ClusterSettings;
import io.kittenfs.text.PercentEncoding;
import io.kittenfs.wire.KvProtocol;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.eclipse.jetty.io.Content;

/** Writes the result of a read as the response to a GET or HEAD. */
record ValueResponse(
    Exchange exchange,
    Key key,
    ReadSource source,
    VisibleFields visible,
    Supplier<ClusterSettings> rules)
    implements ValueReceiver {
  /** Up to this size a value is sent at once, and no thread waits until the client has it. */
  private static final int SMALL_BYTES = 32 << 10;

  /** Sends a value, and closes it: at once, or when all of it is sent. */
  void send(Value value) throws IOException {
    if (value.info().isMarker() && !exchange.rawPath().startsWith("/local/")) {
      value.close();
      throw new KittenException(
          ErrorCode.NOT_FOUND, "This version is a deletion, and has no value.");
    }
    if (source == ReadSource.Current.UNLESS_LARGE
        && value.info().size() > ReplayableBody.SMALL_BYTES) {
      value.close();
      begin(value.info(), value.range());
      exchange.header(KvProtocol.OMITTED_BYTES_HEADER, Long.toString(value.length()));
      exchange.header("Content-Length", "0");
    } else {
      value.sendTo(exchange, () -> begin(value.info(), value.range()));
    }
  }

  private void begin(ValueInfo info, Optional<ByteRange.Part> range) {
    exchange.status(range.isPresent() ? 206 : 200);
    ValueHeaders.write(info, range, visible.filtering(retyping()));
    if (exchange.method().equals("HEAD")
        && !(source instanceof ReadSource.Version || source instanceof ReadSource.Held)) {
      setRuleExpiry(info);
    }
  }

  private void setRuleExpiry(ValueInfo info) {
    Instant arrival = info.fields().arrival(info.modified());
    DueRemovals.firstRuleToDelete(rules.get(), key, arrival, info.fields(), info.size())
        .filter(rule -> info.expires().map(rule.expiryOfValue(arrival)::isBefore).orElse(true))
        .ifPresent(rule ->
            exchange.header(
                KvProtocol.RULE_EXPIRY_HEADER,
                "at="
                    + rule.expiryOfValue(arrival)
                    + "&rule="
                    + PercentEncoding.encode(rule.id())));
  }

  /** Sets header fields, with the type that the console asks for. Neither type runs scripts. */
  private BiConsumer<String, String> retyping() {
    return switch (exchange.query().get(KvProtocol.CONSOLE_TYPE_PARAMETER).orElse("")) {
      case "pdf" ->
          replacing(
              Map.of(
                  RepresentationFields.CONTENT_TYPE,
                  "application/pdf",
                  RepresentationFields.DISPOSITION,
                  "inline"));
      case "bytes" -> replacing(Map.of(RepresentationFields.CONTENT_TYPE, MediaTypes.BYTES));
      default -> exchange::header;
    };
  }

  private BiConsumer<String, String> replacing(Map<String, String> fields) {
    return (name, stored) -> exchange.header(name, fields.getOrDefault(name, stored));
  }

  @Override
  public boolean canWait() {
    return exchange instanceof AsyncExchange;
  }

  @Override
  public CompletableFuture<?> found(
      ValueInfo info, Optional<ByteRange.Part> range, Content.Source content) {
    begin(info, range);
    return ((AsyncExchange) exchange).send(content);
  }

  @Override
  public CompletableFuture<?> foundInMemory(
      ValueInfo info, Optional<ByteRange.Part> range, ByteBuffer content) {
    begin(info, range);
    int offset = content.arrayOffset() + content.position();
    try {
      if (content.remaining() > SMALL_BYTES) {
        exchange.send(
            Channels.newChannel(
                new ByteArrayInputStream(content.array(), offset, content.remaining())));
      } else if (content.hasRemaining()) {
        exchange.output().write(content.array(), offset, content.remaining());
      }
      return NonBlockingRoute.ANSWERED;
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  @Override
  public void foundOnDisk(Value value) throws IOException {
    send(value);
  }

  @Override
  public CompletableFuture<?> missing() {
    try {
      sendMissing();
      return NonBlockingRoute.ANSWERED;
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  void sendMissing() throws IOException {
    Problem.of(
            source instanceof ReadSource.Version
                ? KvResponses.noSuchVersion()
                : source instanceof ReadSource.Held
                    ? KvResponses.noKeptValueError()
                    : KvResponses.noSuchKeyError())
        .write(exchange);
  }

  /**
   * Answers with 304, 412 or 416 if the failure of a read stands for one of them. Returns whether
   * it has answered.
   */
  boolean sendIfConditionUnmet(Throwable failure) throws IOException {
    switch (failure) {
      case NotModifiedException known -> {
        exchange.status(304);
        ValueHeaders.write(known.validators(), exchange::header);
      }
      case PreconditionFailedException failed when failed.currentEtag().isPresent() -> {
        String detail =
            "The key's ETag is now "
                + failed.currentEtag().get()
                + ". Read it again without the condition.";
        Problem.of(new PreconditionFailedException(failed.currentEtag(), detail)).write(exchange);
      }
      case UnsatisfiableRangeException range -> Problem.of(range).write(exchange);
      default -> {
        return false;
      }
    }
    return true;
  }
}
