package io.kittenfs.http.jetty;

import com.google.common.primitives.Bytes;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpParser;
import org.eclipse.jetty.http.HttpVersion;

/** Parses the header fields of a GET with Jetty's parser, apart from any connection. */
public final class FieldParser implements HttpParser.RequestHandler {
  private static final byte[] REQUEST_LINE =
      "GET / HTTP/1.1\r\n".getBytes(StandardCharsets.US_ASCII);

  private final HttpFields.Mutable fields = HttpFields.build();
  private boolean isComplete;

  private FieldParser() {}

  /**
   * The fields; empty unless they are valid, and the request ends exactly with these bytes.
   *
   * @param headerBytes all lines after the request line, including the empty one
   */
  public static Optional<HttpFields> parse(byte[] headerBytes) {
    FieldParser handler = new FieldParser();
    HttpParser parser = new HttpParser(handler);
    parser.setHeaderCacheCaseSensitive(true);
    parser.setHeaderCacheSize(0);
    ByteBuffer request = ByteBuffer.wrap(Bytes.concat(REQUEST_LINE, headerBytes));
    parser.parseNext(request);
    return handler.isComplete && !request.hasRemaining()
        ? Optional.of(handler.fields.asImmutable())
        : Optional.empty();
  }

  @Override
  public void parsedHeader(HttpField field) {
    fields.add(field);
  }

  @Override
  public boolean messageComplete() {
    isComplete = true;
    return true;
  }

  @Override
  public void startRequest(String method, String uri, HttpVersion version) {}

  @Override
  public boolean headerComplete() {
    return false;
  }

  @Override
  public boolean content(ByteBuffer item) {
    return true;
  }

  @Override
  public boolean contentComplete() {
    return false;
  }

  @Override
  public void earlyEOF() {}
}
