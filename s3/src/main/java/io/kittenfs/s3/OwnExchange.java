package io.kittenfs.s3;

import com.google.common.base.Joiner;
import io.kittenfs.cluster.KvRequest;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.InternalExchange;
import io.kittenfs.http.Query;
import io.kittenfs.http.request.BodySource;
import io.kittenfs.keys.ReplayableBody;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.ReadableByteChannel;
import java.nio.charset.StandardCharsets;
import org.eclipse.jetty.http.HttpFields;

/**
 * A request for the owner of a key, when that is this node: its store answers directly, without a
 * connection to itself. Used by one thread at a time.
 */
final class OwnExchange extends InternalExchange {
  private final Exchange client;
  private final BodySource body;
  private boolean isStreamed;

  /**
   * @param client the exchange with the S3 client
   * @param body the body of the request, as a stream
   */
  OwnExchange(Exchange client, KvRequest request, BodySource body) {
    super(head(client, request), new ByteArrayOutputStream());
    this.client = client;

    this.body = body;
  }

  private static Head head(Exchange client, KvRequest request) {
    long length = request.body().map(ReplayableBody::contentLength).orElse(0L);
    HttpFields.Mutable fields = HttpFields.build().add("Content-Length", Long.toString(length));
    request.headers().forEach(field -> fields.add(field.getKey(), field.getValue()));
    // The parameters that this package sends need no escapes.
    Query query = new Query(Joiner.on('&').withKeyValueSeparator('=').join(request.parameters()));
    return new Head(
        request.method(),
        request.route(),
        query,
        fields,
        length,
        client::remoteAddress,
        client::requestId);
  }

  /**
   * Gives the client the store's response to a read.
   *
   * @throws S3Error when that is a refusal
   */
  void passOn() throws IOException {
    if (status() >= 400) {
      throw S3Error.of(status(), answeredBody().toString(StandardCharsets.UTF_8));
    }
    if (!isStreamed) {
      describe();
      answeredBody().writeTo(client.output());
    }
  }

  private void describe() {
    client.status(status());
    ObjectFields.answer(client, answered()::get);
  }

  /** A large value goes to the client at once. */
  @Override
  public void send(ReadableByteChannel value) throws IOException {
    describe();
    isStreamed = true;
    client.send(value);
  }

  @Override
  public InputStream body() throws IOException {
    return body.open();
  }

  @Override
  public void abort(Throwable cause) {
    client.abort(cause);
  }
}
