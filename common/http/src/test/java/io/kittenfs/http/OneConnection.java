package io.kittenfs.http;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Sends requests over one connection, and returns responses byte for byte. */
public final class OneConnection implements Closeable {
  private static final Pattern LENGTH = Pattern.compile("(?i)\r\nContent-Length: (\\d+)\r\n");
  private static final Pattern DATE = Pattern.compile("\r\nDate: [^\r]*");

  private final Socket socket;

  /** Connects to this port of the loopback address. */
  public OneConnection(int port) throws IOException {
    this.socket = new Socket(InetAddress.getLoopbackAddress(), port);
    socket.setTcpNoDelay(true);
  }

  /** A GET with these lines of header fields, besides Host. */
  public static String get(String target, String... fields) {
    StringBuilder request = new StringBuilder("GET " + target + " HTTP/1.1\r\nHost: localhost\r\n");
    for (String field : fields) {
      request.append(field).append("\r\n");
    }
    return request.append("\r\n").toString();
  }

  /** Sends bytes, given as characters. */
  public void send(String bytes) throws IOException {
    socket.getOutputStream().write(bytes.getBytes(StandardCharsets.ISO_8859_1));
  }

  /** The next response without its Date, its bytes as characters. */
  public String receive() throws IOException {
    InputStream in = socket.getInputStream();
    StringBuilder head = new StringBuilder();
    while (head.indexOf("\r\n\r\n") < 0) {
      int next = in.read();
      if (next < 0) {
        return head + "(end)";
      }
      head.append((char) next);
    }
    Matcher length = LENGTH.matcher(head);
    byte[] body = in.readNBytes(length.find() ? Integer.parseInt(length.group(1)) : 0);
    return DATE.matcher(head).replaceFirst("") + new String(body, StandardCharsets.ISO_8859_1);
  }

  /** Sends nothing more. */
  public void end() throws IOException {
    socket.shutdownOutput();
  }

  /** Sends a request, and returns the response. */
  public String ask(String request) throws IOException {
    send(request);
    return receive();
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
