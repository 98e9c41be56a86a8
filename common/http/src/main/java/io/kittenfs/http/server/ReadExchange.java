package io.kittenfs.http.server;

import com.google.common.base.Suppliers;
import io.kittenfs.http.InternalExchange;
import io.kittenfs.http.Query;
import io.kittenfs.http.RequestNotes;
import io.kittenfs.model.RequestId;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import java.nio.charset.StandardCharsets;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpGenerator;

/** A GET without a body, and the response to it, in memory. Used by one thread at a time. */
final class ReadExchange extends InternalExchange {
  private static final byte[] OK_STATUS_LINE =
      "HTTP/1.1 200 OK\r\n".getBytes(StandardCharsets.US_ASCII);

  /** An upper bound for the size of the status line and header fields of any response. */
  private static final int MAX_HEAD_BYTES = 16 << 10;

  private final HttpFields fields;
  private final SocketAddress client;
  private final RequestNotes notes;
  private boolean isTooLarge;

  /**
   * @param target path and query
   */
  ReadExchange(String target, HttpFields fields, SocketAddress client, RequestNotes notes) {
    super(head(target, fields, client), new ByteArrayOutputStream());
    this.fields = fields;
    this.client = client;
    this.notes = notes;
  }

  private static RequestHead head(String target, HttpFields fields, SocketAddress client) {
    int end = target.indexOf('?');
    return new RequestHead(
        "GET",
        end < 0 ? target : target.substring(0, end),
        new Query(end < 0 ? null : target.substring(end + 1)),
        fields,
        0,
        () ->
            client instanceof InetSocketAddress address
                ? address.getAddress().getHostAddress()
                : client.toString(),
        Suppliers.memoize(RequestId::generate));
  }

  /** The header fields of the request. */
  HttpFields fields() {
    return fields;
  }

  SocketAddress client() {
    return client;
  }

  /** Whether the response is a whole value in memory. */
  boolean hasWholeValueInMemory() {
    return status() == 200 && !isTooLarge;
  }

  /** The bytes of the value. */
  int length() {
    return responseBody().size();
  }

  /** An upper bound for the bytes of the response. */
  int maxBytes() {
    return MAX_HEAD_BYTES + length();
  }

  /**
   * Writes the response, as Jetty does.
   *
   * @param out in fill mode
   */
  void writeTo(ByteBuffer out, HttpField date) {
    out.put(OK_STATUS_LINE);
    HttpGenerator.putTo(date, out);
    // This also writes the empty line that ends the header fields.
    HttpGenerator.putTo(responseHeaders(), out);
    out.put(responseBody().toByteArray());
  }

  @Override
  public RequestNotes notes() {
    return notes;
  }

  @Override
  public InputStream body() {
    return InputStream.nullInputStream();
  }

  @Override
  public void send(ReadableByteChannel rest) throws IOException {
    isTooLarge = true;
    rest.close();
  }

  @Override
  public void abort(Throwable cause) {
    status(500);
  }
}
