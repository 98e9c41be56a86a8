package io.kittenfs.http;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.function.Supplier;
import org.eclipse.jetty.http.HttpFields;

/**
 * A request that this node makes for its own routes. The response stays in memory, and so can be
 * changed, until it is complete. Used by one thread at a time.
 */
public abstract class InternalExchange implements Exchange {
  /** Everything of a request but its body. The components are as in {@link Exchange}. */
  public record RequestHead(
      String method,
      String rawPath,
      Query query,
      HttpFields fields,
      long contentLength,
      Supplier<String> remoteAddress,
      Supplier<String> requestId) {}

  private final RequestHead head;
  private final HttpFields.Mutable fields = HttpFields.build();
  private final ByteArrayOutputStream body;
  private int status = 200;

  /**
   * @param body takes the body of the response
   */
  protected InternalExchange(RequestHead head, ByteArrayOutputStream body) {
    this.head = head;
    this.body = body;
  }

  @Override
  public final String method() {
    return head.method();
  }

  @Override
  public final String rawPath() {
    return head.rawPath();
  }

  @Override
  public final Query query() {
    return head.query();
  }

  @Override
  public final List<String> headers(String name) {
    return head.fields().getValuesList(name);
  }

  @Override
  public final List<String> headerNames() {
    return List.copyOf(head.fields().getFieldNamesCollection());
  }

  @Override
  public final long contentLength() {
    return head.contentLength();
  }

  @Override
  public final String remoteAddress() {
    return head.remoteAddress().get();
  }

  @Override
  public final String requestId() {
    return head.requestId().get();
  }

  /** The status of the response. */
  public final int status() {
    return status;
  }

  /** The header fields of the response. */
  public final HttpFields.Mutable responseHeaders() {
    return fields;
  }

  /** The body of the response. */
  public final ByteArrayOutputStream responseBody() {
    return body;
  }

  @Override
  public final void status(int status) {
    this.status = status;
  }

  @Override
  public final void header(String name, String value) {
    fields.put(name, value);
  }

  @Override
  public final OutputStream output() {
    return body;
  }

  /** Always false: the response is sent only when it is complete. */
  @Override
  public final boolean committed() {
    return false;
  }

  @Override
  public final void reset() {
    status = 200;
    fields.clear();
    body.reset();
  }
}
