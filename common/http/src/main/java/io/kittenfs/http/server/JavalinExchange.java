package io.kittenfs.http.server;

import io.javalin.http.Context;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.Query;
import io.kittenfs.http.RequestNotes;
import io.kittenfs.http.body.BrokenResponses;
import io.kittenfs.http.body.ClientStream;
import io.kittenfs.http.body.UnreadBody;
import io.kittenfs.http.jetty.FieldsKeptOnReset;
import io.kittenfs.model.RequestId;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.ReadableByteChannel;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.eclipse.jetty.ee10.servlet.ServletContextRequest;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpStatus;

/** An exchange on Javalin's context: the only class, besides the bootstrap, that knows Javalin. */
final class JavalinExchange implements Exchange {
  /** The attribute of a request whose body was asked for. */
  private static final String BODY_REQUESTED_ATTRIBUTE = JavalinExchange.class.getName();

  private final Context context;
  private final HttpServletRequest request;
  private final HttpServletResponse response;
  private final Query query;
  private final RequestNotes notes;

  JavalinExchange(Context context) {
    this.context = context;
    this.request = context.req();
    this.response = context.res();
    this.query = new Query(request.getQueryString());
    this.notes = LoggedRequests.notesOf(jetty());
    if (!response.isCommitted()) {
      response.setContentType(
          null); // Javalin starts with text/plain; a 204 or 304 has no type at all
    }
  }

  @Override
  public String method() {
    return request.getMethod();
  }

  @Override
  public String rawPath() {
    return request.getRequestURI();
  }

  @Override
  public Query query() {
    return query;
  }

  @Override
  public String pathParameter(String name) {
    return context.pathParam(name);
  }

  @Override
  public List<String> headers(String name) {
    return Collections.list(request.getHeaders(name));
  }

  @Override
  public List<String> headerNames() {
    return Collections.list(request.getHeaderNames());
  }

  /** The id is kept in the request, since one request may have several exchanges. */
  @Override
  public String requestId() {
    String given = fields().get(RequestId.HEADER);
    if (given != null) {
      return given;
    }
    if (request.getAttribute(RequestId.HEADER) == null) {
      request.setAttribute(RequestId.HEADER, RequestId.generate());
    }
    return (String) request.getAttribute(RequestId.HEADER);
  }

  @Override
  public RequestNotes notes() {
    return notes;
  }

  @Override
  public String remoteAddress() {
    return request.getRemoteAddr();
  }

  @Override
  public long contentLength() {
    return request.getContentLengthLong();
  }

  @Override
  public InputStream body() throws IOException {
    request.setAttribute(BODY_REQUESTED_ATTRIBUTE, true);
    return new ClientStream(request.getInputStream());
  }

  @Override
  public CompletableFuture<?> sendProcessing() {
    return jetty()
        .getServletContextResponse()
        .getWrapped()
        .writeInterim(HttpStatus.PROCESSING_102, HttpFields.EMPTY);
  }

  @Override
  public void status(int status) {
    response.setStatus(status);
  }

  @Override
  public void header(String name, String value) {
    fields().put(name, value);
  }

  /**
   * Returns Jetty's own header fields of the response. The servlet API is bypassed because it would
   * rewrite a content type such as "text/plain; charset=x".
   */
  private HttpFields.Mutable fields() {
    return jetty().getServletContextResponse().getWrapped().getHeaders();
  }

  @Override
  public OutputStream output() throws IOException {
    return response.getOutputStream();
  }

  /**
   * Sends the body on this thread, which blocks until the client has taken it. The responses of
   * Javalin's routes are too small to need asynchronous sending.
   */
  @Override
  public void send(ReadableByteChannel body) throws IOException {
    try (InputStream bytes = Channels.newInputStream(body)) {
      bytes.transferTo(response.getOutputStream());
    }
  }

  @Override
  public boolean committed() {
    return response.isCommitted();
  }

  @Override
  public void reset() {
    List<HttpField> lasting = FieldsKeptOnReset.of(fields());
    response.reset();
    lasting.forEach(fields()::put);
  }

  @Override
  public void abort(Throwable cause) {
    if (response.isCommitted()) {
      BrokenResponses.resetIfUnframed(jetty().getConnectionMetaData(), fields());
    }
    jetty().getServletChannel().abort(cause);
  }

  /** Sends the rest of a response, and reads the rest of its request. */
  static void finish(Context context, UnreadBody unread) {
    HttpServletRequest request = context.req();
    ServletContextRequest jetty = ServletContextRequest.getServletContextRequest(request);
    boolean asked = request.getAttribute(BODY_REQUESTED_ATTRIBUTE) != null;
    if (!UnreadBody.mayStillArrive(jetty.getHeaders(), asked)) {
      return;
    }
    try {
      context.res().getOutputStream().close();
      unread.discardRest(jetty, request.getInputStream(), asked);
    } catch (IOException | RuntimeException e) {
      jetty.getServletChannel().abort(e);
    }
  }

  private ServletContextRequest jetty() {
    return ServletContextRequest.getServletContextRequest(request);
  }
}
