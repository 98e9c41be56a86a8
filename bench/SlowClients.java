import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Slow and idle clients of a local server. Arguments: its port, the number of idle connections, of
 * clients that read /kv/large at 1 kB/s, and of clients that send a value of 1 MB at 1 kB/s. Prints
 * "ready" when all are connected, continues until its input ends, and then prints how many are still
 * connected.
 */
public final class SlowClients {
  private static final int PACE = 1_000;
  private static final int BODY = 1_000_000;

  private SlowClients() {}

  public static void main(String[] arguments) throws Exception {
    int port = Integer.parseInt(arguments[0]);
    List<SocketChannel> idle = new ArrayList<>();
    for (int i = 0; i < Integer.parseInt(arguments[1]); i++) {
      idle.add(connect(port, "GET /health HTTP/1.1\r\nHost: localhost\r\n\r\n"));
    }
    List<SocketChannel> readers = new ArrayList<>();
    for (int i = 0; i < Integer.parseInt(arguments[2]); i++) {
      readers.add(connect(port, "GET /kv/large HTTP/1.1\r\nHost: localhost\r\n\r\n"));
    }
    List<SocketChannel> writers = new ArrayList<>();
    for (int i = 0; i < Integer.parseInt(arguments[3]); i++) {
      String head = "PUT /kv/slow/%d HTTP/1.1\r\nHost: localhost\r\nContent-Length: %d\r\n\r\n";
      writers.add(connect(port, String.format(head, i, BODY)));
    }
    System.out.println("ready");
    while (System.in.available() == 0) {
      readers.removeIf(client -> !moves(client, true));
      writers.removeIf(client -> !moves(client, false));
      Thread.sleep(1000);
    }
    idle.removeIf(client -> !isOpen(client));
    System.out.println(idle.size() + " " + readers.size() + " " + writers.size());
  }

  private static SocketChannel connect(int port, String head) throws IOException {
    SocketChannel client = SocketChannel.open();
    // Otherwise the operating system buffers megabytes that the client has not read.
    client.setOption(StandardSocketOptions.SO_RCVBUF, 4096);
    client.connect(new InetSocketAddress("127.0.0.1", port));
    client.write(ByteBuffer.wrap(head.getBytes(StandardCharsets.US_ASCII)));
    client.configureBlocking(false);
    return client;
  }

  private static boolean moves(SocketChannel client, boolean reads) {
    try {
      ByteBuffer some = ByteBuffer.allocate(PACE);
      return (reads ? client.read(some) : client.write(some)) >= 0;
    } catch (IOException e) {
      return false;
    }
  }

  /** Reads the received part of the response first. */
  private static boolean isOpen(SocketChannel client) {
    ByteBuffer some = ByteBuffer.allocate(PACE);
    try {
      int read = client.read(some);
      return read == 0 || (read > 0 && client.read(some.clear()) == 0);
    } catch (IOException e) {
      return false;
    }
  }
}
