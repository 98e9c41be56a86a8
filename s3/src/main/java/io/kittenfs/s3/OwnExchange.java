package io.kittenfs.s3;

import com.google.common.base.Joiner;
import io.kittenfs.client.KvRequest;
import io.kittenfs.client.ReplayableBody;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.Query;
import io.kittenfs.http.ResponseInMemory;
import io.kittenfs.http.request.BodySource;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.ReadableByteChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A request for the owner of a key, when that is this node: its store answers directly, without a
 * connection to itself. Used by one thread at a time.
 */
final class OwnExchange extends ResponseInMemory {
  private final Exchange client;
  private final KvRequest request;
  private final BodySource body;
  private boolean isStreamed;

  /**
   * @param client the exchange with the S3 client
   * @param body the body of the request, as a stream
   */
  OwnExchange(Exchange client, KvRequest request, BodySource body) {
    super(new ByteArrayOutputStream());
    this.client = client;
    this.request = request;
    this.body = body;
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
  public String method() {
    return request.method();
  }

  @Override
  public String rawPath() {
    return request.route();
  }

  /** The parameters that this package sends need no escapes. */
  @Override
  public Query query() {
    return new Query(Joiner.on('&').withKeyValueSeparator('=').join(request.parameters()));
  }

  @Override
  public List<String> headers(String name) {
    if (name.equalsIgnoreCase("Content-Length")) {
      return List.of(Long.toString(contentLength()));
    }
    List<String> values = new ArrayList<>();
    for (Map.Entry<String, String> field : request.headers()) {
      if (field.getKey().equalsIgnoreCase(name)) {
        values.add(field.getValue());
      }
    }
    return values;
  }

  @Override
  public List<String> headerNames() {
    return request.headers().stream().map(Map.Entry::getKey).distinct().toList();
  }

  @Override
  public String remoteAddress() {
    return client.remoteAddress();
  }

  @Override
  public String requestId() {
    return client.requestId();
  }

  @Override
  public long contentLength() {
    return request.body().map(ReplayableBody::contentLength).orElse(0L);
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
