package io.kittenfs.e2e;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;

/**
 * A proxy that forwards connections to a server until one response reaches a number of bytes. That
 * connection then stalls until {@link #cut}, so a test can act in the middle of a response.
 */
final class CutOffProxy implements AutoCloseable {
  private final ServerSocket listener;
  private final long limit;
  private final CountDownLatch held = new CountDownLatch(1);
  private final CountDownLatch cut = new CountDownLatch(1);
  private final List<Socket> sockets = new CopyOnWriteArrayList<>();
  private volatile int serverPort;

  /**
   * Creates a proxy for a server that is named later.
   *
   * @param limit bytes of a response that pass
   */
  CutOffProxy(long limit) throws IOException {
    this.limit = limit;
    this.listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  }

  /** The URL for clients. */
  String url() {
    return "http://127.0.0.1:" + listener.getLocalPort();
  }

  /** Starts to forward connections to this port. */
  void start(int port) {
    serverPort = port;
    spawn(this::accept);
  }

  /** Waits until a response stalls. */
  void awaitHeld() throws InterruptedException {
    held.await();
  }

  /** Breaks the stalled connection, and forwards later ones without a limit. */
  void cut() throws IOException {
    cut.countDown();
    for (Socket socket : sockets) {
      socket.close();
    }
  }

  private static void spawn(Runnable task) {
    Thread thread = new Thread(task, "cut-off-proxy");
    thread.setDaemon(true);
    thread.start();
  }

  private void accept() {
    try {
      while (true) {
        Socket client = listener.accept();
        sockets.add(client);
        Socket server;
        try {
          server = new Socket(InetAddress.getLoopbackAddress(), serverPort);
        } catch (IOException e) {
          client.close();
          continue;
        }
        sockets.add(server);
        spawn(() -> pass(client, server, Long.MAX_VALUE));
        spawn(() -> pass(server, client, limit));
      }
    } catch (IOException e) {
      // The proxy was closed.
    }
  }

  private void pass(Socket from, Socket to, long most) {
    byte[] buffer = new byte[8192];
    long passed = 0;
    try (from;
        to) {
      InputStream in = from.getInputStream();
      OutputStream out = to.getOutputStream();
      for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
        if (passed + read > most && cut.getCount() > 0) {
          held.countDown();
          cut.await();
          return;
        }
        out.write(buffer, 0, read);
        out.flush();
        passed += read;
      }
    } catch (IOException e) {
      // One side has closed; closing the other informs it.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() throws IOException {
    listener.close();
    cut();
  }
}
