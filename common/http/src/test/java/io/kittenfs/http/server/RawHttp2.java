package io.kittenfs.http.server;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.kittenfs.fixture.GenerousWaits;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;

/**
 * An HTTP/2 client that sends single frames (RFC 9113), also invalid ones. It has no flow control,
 * so it is only for small bodies.
 */
final class RawHttp2 implements AutoCloseable {
  static final int DATA = 0;
  static final int HEADERS = 1;
  static final int RST_STREAM = 3;
  private static final int SETTINGS = 4;
  private static final int WINDOW_UPDATE = 8;

  private static final int END_STREAM = 1;
  private static final int END_HEADERS = 4;
  private static final byte[] NOTHING = {};

  private final SSLSocket socket;
  private final DataInputStream in;

  /** The frames from the server. */
  record Frame(int type, int stream, byte[] payload) {
    /** The error code of a RST_STREAM. */
    int error() {
      return ByteBuffer.wrap(payload).getInt();
    }
  }

  RawHttp2(SSLSocketFactory trusting, int port) throws IOException {
    socket = (SSLSocket) trusting.createSocket(InetAddress.getLoopbackAddress(), port);
    socket.setTcpNoDelay(true);
    socket.setSoTimeout((int) GenerousWaits.TIMEOUT.toMillis());
    SSLParameters protocols = socket.getSSLParameters();
    protocols.setApplicationProtocols(new String[] {"h2"});
    socket.setSSLParameters(protocols);
    in = new DataInputStream(socket.getInputStream());
    socket.getOutputStream().write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(US_ASCII));
    send(SETTINGS, 0, 0, NOTHING);
  }

  /**
   * Begins a request.
   *
   * @param stream odd, and higher than those before
   * @param isWhole whether no body follows
   * @param length the announced length of the body
   */
  void request(int stream, String method, String path, boolean isWhole, int length)
      throws IOException {
    ByteArrayOutputStream fields = new ByteArrayOutputStream();
    field(fields, ":method", method);
    field(fields, ":scheme", "https");
    field(fields, ":authority", "localhost");
    field(fields, ":path", path);
    field(fields, "content-length", String.valueOf(length));
    int flags = isWhole ? END_HEADERS | END_STREAM : END_HEADERS;
    send(HEADERS, flags, stream, fields.toByteArray());
  }

  /**
   * Encodes a name and a value literally, each shorter than 127 bytes (RFC 7541, section 6.2.2).
   */
  private static void field(ByteArrayOutputStream fields, String name, String value) {
    fields.write(0);
    fields.write(name.length());
    fields.writeBytes(name.getBytes(US_ASCII));
    fields.write(value.length());
    fields.writeBytes(value.getBytes(US_ASCII));
  }

  /** Sends a part of a body, or the last part. */
  void body(int stream, int size, boolean isLast) throws IOException {
    send(DATA, isLast ? END_STREAM : 0, stream, new byte[size]);
  }

  /** Lets the server send more of a response, also after its end. */
  void allowMore(int stream, int bytes) throws IOException {
    send(WINDOW_UPDATE, 0, stream, ByteBuffer.allocate(4).putInt(bytes).array());
  }

  private void send(int type, int flags, int stream, byte[] payload) throws IOException {
    ByteBuffer frame = ByteBuffer.allocate(9 + payload.length);
    frame.putInt(payload.length << 8 | type).put((byte) flags).putInt(stream).put(payload);
    socket.getOutputStream().write(frame.array());
  }

  /** The next frame of this type. Skips others. */
  Frame await(int type) throws IOException {
    while (true) {
      int lengthAndType = in.readInt();
      in.readByte();
      Frame frame =
          new Frame(lengthAndType & 0xff, in.readInt(), in.readNBytes(lengthAndType >>> 8));
      if (frame.type() == type) {
        return frame;
      }
    }
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
