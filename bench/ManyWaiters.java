import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Clients that wait for /kv/awaited/1 and so on, and one that never reads its stream of changes.
 * Arguments: a token, a port, and their number. Prints "ready" when all have asked, and then how
 * many got a value.
 */
public final class ManyWaiters {
  private static final String OK = "HTTP/1.1 200";

  private ManyWaiters() {}

  public static void main(String[] arguments) throws IOException {
    int port = Integer.parseInt(arguments[1]);
    String fields = "Host: localhost\r\nAuthorization: Bearer " + arguments[0];
    List<Socket> waiters = new ArrayList<>();
    for (int i = 1; i <= Integer.parseInt(arguments[2]); i++) {
      waiters.add(get(port, "/kv/awaited/" + i + "?wait=5m", fields));
    }
    try (Socket stalled = get(port, "/kv:changes", fields + "\r\nAccept: application/x-ndjson")) {
      if (!succeeds(stalled)) {
        throw new IOException("the stream was refused");
      }
      System.out.println("ready");
      int answered = 0;
      for (Socket waiter : waiters) {
        answered += succeeds(waiter) ? 1 : 0;
      }
      System.out.println(answered);
    }
  }

  private static Socket get(int port, String target, String fields) throws IOException {
    Socket client = new Socket();
    client.setReceiveBufferSize(4096);
    client.connect(new InetSocketAddress("127.0.0.1", port));
    client
        .getOutputStream()
        .write(
            ("GET " + target + " HTTP/1.1\r\n" + fields + "\r\n\r\n")
                .getBytes(StandardCharsets.US_ASCII));
    return client;
  }

  private static boolean succeeds(Socket client) throws IOException {
    return OK.equals(
        new String(client.getInputStream().readNBytes(OK.length()), StandardCharsets.US_ASCII));
  }
}
