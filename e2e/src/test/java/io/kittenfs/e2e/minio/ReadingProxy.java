package io.kittenfs.e2e.minio;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.primitives.Bytes;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import okio.Buffer;
import okio.BufferedSource;
import okio.ByteString;
import okio.Okio;

/**
 * Forwards reads to an S3 server, one on each connection, and disturbs those that a test chooses.
 * Its address stays the same when the server restarts. Closing fails if anybody has tried to write.
 */
final class ReadingProxy implements AutoCloseable {
  enum Fault {
    NONE,
    THROTTLED,
    REFUSED,
    NO_ANSWER,
    /** The connection breaks in the middle of the answer. */
    CUT,
    /** The last byte of the answer is wrong. */
    DAMAGED,
    /** Of two versions in a list, the older is called the latest. */
    OLDER_IS_LATEST
  }

  private static final ByteString END_OF_HEAD = ByteString.encodeUtf8("\r\n\r\n");
  private static final ByteString LAST_CHUNK = ByteString.encodeUtf8("\r\n0\r\n\r\n");
  private static final Pattern IS_LATEST = Pattern.compile("<IsLatest>(\\w+)");
  private static final Pattern CONTENT_LENGTH = Pattern.compile("(?im)^Content-Length: (\\d+)");

  private final ServerSocket listener = new ServerSocket(0, 200, InetAddress.getLoopbackAddress());
  private final Queue<String> requests = new ConcurrentLinkedQueue<>();
  private final Queue<String> writes = new ConcurrentLinkedQueue<>();
  private volatile Supplier<ServerProcess> server;
  private volatile Function<String, Fault> faults = _ -> Fault.NONE;

  ReadingProxy(Supplier<ServerProcess> server) throws IOException {
    this.server = server;
    Thread.startVirtualThread(this::accept);
  }

  String url() {
    return "http://127.0.0.1:" + listener.getLocalPort();
  }

  void forwardTo(ServerProcess other) {
    server = () -> other;
  }

  /**
   * @param faultOfRequest gets the first line and the headers of each request before it is sent on
   */
  void disturb(Function<String, Fault> faultOfRequest) {
    faults = faultOfRequest;
  }

  /** The first lines of the requests since the last call. */
  List<String> takeRequests() {
    return Stream.generate(requests::poll).takeWhile(Objects::nonNull).toList();
  }

  private void accept() {
    try {
      while (true) {
        Socket client = listener.accept();
        Thread.startVirtualThread(() -> serve(client));
      }
    } catch (IOException e) {
      // The proxy was closed.
    }
  }

  private void serve(Socket client) {
    try (client) {
      List<String> lines =
          new BufferedReader(
                  new InputStreamReader(client.getInputStream(), StandardCharsets.ISO_8859_1))
              .lines()
              .takeWhile(line -> !line.isEmpty())
              .filter(line -> !line.startsWith("Connection:"))
              .toList();
      if (!lines.isEmpty()) {
        (lines.getFirst().matches("(GET|HEAD) .*") ? requests : writes).add(lines.getFirst());
        client.getOutputStream().write(answer(String.join("\r\n", lines)));
      }
    } catch (IOException | UncheckedIOException e) {
      // One side has gone; closing informs the other.
    }
  }

  private byte[] answer(String head) throws IOException {
    return switch (faults.apply(head)) {
      case NONE -> forward(head);
      case THROTTLED -> error(503, "SlowDown");
      case REFUSED -> error(403, "AccessDenied");
      case NO_ANSWER -> new byte[0];
      case CUT -> {
        byte[] whole = forward(head);
        int start = Bytes.indexOf(whole, new byte[] {'\r', '\n', '\r', '\n'}) + 4;
        yield Arrays.copyOf(whole, (start + whole.length) / 2);
      }
      case OLDER_IS_LATEST ->
          IS_LATEST
              .matcher(new String(forward(head), StandardCharsets.ISO_8859_1))
              .replaceAll(it -> "<IsLatest>" + it.group(1).equals("false"))
              .getBytes(StandardCharsets.ISO_8859_1);
      case DAMAGED -> {
        byte[] whole = forward(head);
        whole[whole.length - 1] ^= 1;
        yield whole;
      }
    };
  }

  private byte[] forward(String head) throws IOException {
    try (Socket socket =
        new Socket(InetAddress.getLoopbackAddress(), URI.create(server.get().url()).getPort())) {
      socket
          .getOutputStream()
          .write((head + "\r\nConnection: close\r\n\r\n").getBytes(StandardCharsets.ISO_8859_1));
      return readAnswer(socket.getInputStream(), head.startsWith("HEAD"));
    }
  }

  /** Stops at the announced end, because SeaweedFS does not always close the connection. */
  private static byte[] readAnswer(InputStream in, boolean hasNoBody) throws IOException {
    Buffer answer = new Buffer();
    BufferedSource source = Okio.buffer(Okio.source(in));
    String head =
        source.readString(lengthThrough(END_OF_HEAD, source), StandardCharsets.ISO_8859_1);
    answer.writeString(head, StandardCharsets.ISO_8859_1);
    Matcher length = CONTENT_LENGTH.matcher(head);
    if (hasNoBody) {
      return answer.readByteArray();
    }
    if (length.find()) {
      source.readFully(answer, Long.parseLong(length.group(1)));
    } else if (head.contains("Transfer-Encoding: chunked")) {
      source.readFully(answer, lengthThrough(LAST_CHUNK, source));
    } else {
      source.readAll(answer);
    }
    return answer.readByteArray();
  }

  private static long lengthThrough(ByteString end, BufferedSource source) throws IOException {
    long start = source.indexOf(end);
    if (start < 0) {
      throw new EOFException();
    }
    return start + end.size();
  }

  private static byte[] error(int status, String code) {
    String body = "<Error><Code>%s</Code><Message>No.</Message></Error>".formatted(code);
    return "HTTP/1.1 %d No\r\nConnection: close\r\nContent-Length: %d\r\n\r\n%s"
        .formatted(status, body.length(), body)
        .getBytes(StandardCharsets.ISO_8859_1);
  }

  @Override
  public void close() throws IOException {
    listener.close();
    assertThat(writes).isEmpty();
  }
}
