package io.kittenfs.http.server;

import io.kittenfs.http.RequestNotes;
import io.kittenfs.http.jetty.FieldParser;
import io.kittenfs.model.cluster.NodeIdentity;
import io.kittenfs.wire.KvProtocol;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.io.ByteBufferPool;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.RetainableByteBuffer;
import org.eclipse.jetty.util.BufferUtil;
import org.eclipse.jetty.util.Callback;

/**
 * Answers reads of small values on one connection without Jetty's parser and response, which cost
 * more than the rest. Takes only a GET of a plain key whose header fields are, byte for byte, those
 * of an earlier request on this connection that Jetty parsed and that was answered. So nothing here
 * interprets HTTP. The request passes the same guards and the same route. Everything else is left
 * to Jetty. Used by the thread that reads from the connection.
 */
final class GetFastPath {
  private static final byte[] VERSION = bytes(" HTTP/1.1\r\n");
  private static final byte[] END = bytes("\r\n\r\n");
  private static final Route CLIENT_ROUTE = new Route("/kv", bytes("GET /kv/"));
  private static final Route NODE_ROUTE = new Route("/local/kv", bytes("GET /local/kv?key="));
  private static final int MAX_REQUEST_BYTES = 4 << 10;

  /**
   * Header fields that the fast path allows: guards and routes may read them, but Jetty does not
   * act on them.
   */
  private static final Set<String> ALLOWED_HEADERS = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

  static {
    ALLOWED_HEADERS.addAll(
        Set.of(
            "Host",
            "User-Agent",
            "Accept",
            "Accept-Encoding",
            "Accept-Language",
            "Authorization",
            KvProtocol.OMIT_LARGE,
            NodeIdentity.CLUSTER,
            NodeIdentity.WORKER));
  }

  /** A route whose values are read, and how the first line of such a request begins. */
  private record Route(String path, byte[] start) {}

  private final KeyRouter keys;
  private final RequestMetrics metrics;
  private final Optional<LoggedRequests> log;
  private final Http1Connections.SingleReaderConnection connection;

  /** The fields of the request that was last handed to Jetty; null unless it is a plain read. */
  private volatile byte[] lastHeaderBytes;

  /**
   * The header fields of an earlier, accepted request. The fast path answers requests that repeat
   * them exactly. Null if there are none.
   */
  private volatile Known known;

  /** Fields as they were sent, and as parsed from these very bytes. */
  private record Known(byte[] sent, HttpFields fields) {}

  GetFastPath(
      KeyRouter keys,
      RequestMetrics metrics,
      Optional<LoggedRequests> log,
      Http1Connections.SingleReaderConnection connection) {
    this.keys = keys;
    this.metrics = metrics;
    this.log = log;
    this.connection = connection;
  }

  /**
   * Enables the fast path for the header fields of the last plain GET, if they equal the fields of
   * a request that Jetty has accepted. Jetty also reads requests directly from the connection, so
   * the accepted request may be a later one. Therefore {@code accepted} is only compared, and the
   * fields that are stored are parsed from the recorded bytes.
   */
  void enableFor(HttpFields accepted) {
    byte[] sent = lastHeaderBytes;
    if (sent != null && accepted.stream().allMatch(GetFastPath::isHarmless)) {
      FieldParser.parse(sent)
          .filter(accepted::isEqualTo)
          .ifPresent(fields -> known = new Known(sent, fields));
    }
  }

  private static boolean isHarmless(HttpField field) {
    return ALLOWED_HEADERS.contains(field.getName())
        || (field.is("Connection") && field.getValue().equalsIgnoreCase("keep-alive"));
  }

  /**
   * Reads a request, if one begins, and answers it or hands it to Jetty. Returns whether it was
   * taken.
   *
   * @param mayHaveArrived if not, the connection only begins to wait for a request
   */
  boolean answer(boolean mayHaveArrived) {
    lastHeaderBytes = null;
    boolean begins = connection.isRequestBufferEmpty() && connection.getParser().isStart();
    if (!begins || connection.getConnector().isShutdown()) {
      return false;
    }
    long begun = System.nanoTime();
    ByteBufferPool buffers = connection.getConnector().getByteBufferPool();
    RetainableByteBuffer request = buffers.acquire(MAX_REQUEST_BYTES, true);
    try {
      ByteBuffer in = request.getByteBuffer();
      int count = mayHaveArrived ? connection.getEndPoint().fill(in) : 0;
      if (count <= 0) {
        connection.skipRead(count == 0);
        return false;
      }
      byte[] sent = BufferUtil.toArray(in);
      if (answer(sent, begun)) {
        return true;
      }
      connection.passToJetty(in);
      return false;
    } catch (IOException e) {
      // Jetty gets the same failure when it reads, and handles it.
      return false;
    } finally {
      request.release();
    }
  }

  private boolean answer(byte[] sent, long begun) {

    Route route = sent.length > 5 && sent[5] == 'l' ? NODE_ROUTE : CLIENT_ROUTE;
    int fields = headerStartOffset(sent, route.start());
    if (fields == 0) {
      return false;
    }
    Known same = known;
    if (same == null
        || !Arrays.equals(sent, fields, sent.length, same.sent(), 0, same.sent().length)) {
      lastHeaderBytes = Arrays.copyOfRange(sent, fields, sent.length);
      return false;
    }
    int method = "GET ".length();
    String target =
        new String(sent, method, fields - VERSION.length - method, StandardCharsets.US_ASCII);
    EndPoint client = connection.getEndPoint();
    ReadExchange exchange =
        new ReadExchange(
            target,
            same.fields(),
            client.getRemoteSocketAddress(),
            log.isPresent() ? RequestNotes.recordingOnlySender() : RequestNotes.NONE);
    if (!keys.answerFromMemory(exchange, route.path())) {
      // Forget the fields: the ordinary path through Jetty may find that they are no longer
      // accepted.
      known = null;
      lastHeaderBytes = same.sent();
      return false;
    }
    send(exchange, route, begun);
    return true;
  }

  /**
   * Where the fields begin, after the first line; 0 if this is not one whole GET of a plain key.
   *
   * @param start how the first line begins
   */
  private static int headerStartOffset(byte[] sent, byte[] start) {
    if (!Arrays.equals(sent, 0, Math.min(start.length, sent.length), start, 0, start.length)) {
      return 0;
    }
    int end = start.length;
    while (end < sent.length && isPlain(sent, end)) {
      end++;
    }
    int fields = end + VERSION.length;
    boolean isPlain =
        end > start.length
            && fields < sent.length
            && Arrays.equals(sent, end, fields, VERSION, 0, VERSION.length);
    return isPlain && isExactlyOneRequest(sent, fields) ? fields : 0;
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }

  /**
   * Whether a character of a key needs no percent-decoding, and is not a dot at the start of a path
   * segment, as in {@code ..}.
   */
  private static boolean isPlain(byte[] sent, int index) {
    byte c = sent[index];
    return (c >= 'a' && c <= 'z')
        || (c >= '0' && c <= '9')
        || (c >= 'A' && c <= 'Z')
        || c == '/'
        || c == '-'
        || c == '_'
        || c == '~'
        || (c == '.' && sent[index - 1] != '/');
  }

  /** Whether the empty line that ends a request is there, and is the end of what was sent. */
  private static boolean isExactlyOneRequest(byte[] sent, int fields) {
    for (int i = fields; i + END.length <= sent.length; i++) {
      if (sent[i] == '\r' && Arrays.equals(sent, i, i + END.length, END, 0, END.length)) {
        return i + END.length == sent.length;
      }
    }
    return false;
  }

  private void send(ReadExchange exchange, Route route, long begun) {
    metrics.countFastPathRead(route.path(), begun, exchange.length());
    RetainableByteBuffer response =
        connection.getConnector().getByteBufferPool().acquire(exchange.maxBytes(), true);
    ByteBuffer out = response.getByteBuffer();
    int start = BufferUtil.flipToFill(out);
    exchange.writeTo(out, connection.getConnector().getServer().getDateField());
    BufferUtil.flipToFlush(out, start);
    EndPoint client = connection.getEndPoint();
    client.write(
        Callback.from(
            () -> {
              response.release();
              log.ifPresent(requests -> requests.log(exchange, begun, true));
              connection.awaitNext();
            },
            failure -> {
              response.release();
              log.ifPresent(requests -> requests.log(exchange, begun, false));
              client.close(failure);
            }),
        out);
  }
}
