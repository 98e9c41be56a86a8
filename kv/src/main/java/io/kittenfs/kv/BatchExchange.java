package io.kittenfs.kv;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.InternalExchange;
import io.kittenfs.http.Problem;
import io.kittenfs.http.Query;
import io.kittenfs.model.IdempotencyKey;
import io.kittenfs.model.PercentEncoding;
import io.kittenfs.wire.KvProtocol;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.ReadableByteChannel;
import java.util.List;
import java.util.Optional;
import org.eclipse.jetty.http.HttpFields;

/**
 * One line of a batch as a request with its response, both in memory, so that it takes the same
 * path as any other request for its key. Used by one thread at a time.
 */
final class BatchExchange extends InternalExchange {
  private static final String AUTHORIZATION = "Authorization";

  private final BatchLine line;

  /** Refuses values that are too large for a line. */
  private static final class Output extends ByteArrayOutputStream {
    @Override
    public synchronized void write(byte[] bytes, int offset, int length) {
      if (length > BatchLine.VALUE_BYTES - size()) {
        throw new KittenException(
            ErrorCode.VALUE_TOO_LARGE,
            "The value has more than "
                + BatchLine.VALUE_BYTES
                + " bytes, too many for a batch. Read it with GET /kv/KEY.");
      }
      super.write(bytes, offset, length);
    }
  }

  /**
   * The sender of a batch, and so of each of its lines.
   *
   * @param credentials the values of its Authorization fields
   */
  record Sender(
      String requestId, List<String> credentials, String address, Optional<IdempotencyKey> once) {
    static Sender of(Exchange batch) {
      return new Sender(
          batch.requestId(),
          batch.headers(AUTHORIZATION),
          batch.remoteAddress(),
          RepeatedWrites.key(batch));
    }
  }

  BatchExchange(BatchLine line, int number, Sender sender) {
    super(head(line, number, sender), new Output());
    this.line = line;
  }

  private static Head head(BatchLine line, int number, Sender sender) {
    HttpFields.Mutable fields = HttpFields.build();
    line.headers().forEach(fields::add);
    sender.credentials().forEach(value -> fields.add(AUTHORIZATION, value));
    sender.once().ifPresent(key -> fields.add(KvProtocol.ONCE, RepeatedWrites.ofLine(key, number)));
    return new Head(
        line.method(),
        "/kv/" + PercentEncoding.encodePath(line.key().text()),
        new Query(line.ttl().map(ttl -> "ttl=" + PercentEncoding.encodePath(ttl)).orElse(null)),
        fields,
        line.body().length,
        sender::address,
        sender::requestId);
  }

  @Override
  public InputStream body() {
    return new ByteArrayInputStream(line.body());
  }

  @Override
  public void send(ReadableByteChannel body) throws IOException {
    try (InputStream bytes = Channels.newInputStream(body)) {
      bytes.transferTo(output());
    }
  }

  /** There is no connection to break, so the line gets a problem instead. */
  @Override
  public void abort(Throwable cause) {
    reset();
    try {
      Problem.of(
              ErrorCode.OUTCOME_UNKNOWN,
              "The request was interrupted. A write may or may not have been stored: read the key"
                  + " before you try again.")
          .write(this);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write to memory", e);
    }
  }
}
