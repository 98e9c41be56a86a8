package io.kittenfs.http.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.fixture.GenerousWaits;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;

/** Shows that a server's time limit for clients has passed. */
final class IdleConnection {
  private IdleConnection() {}

  /** Connects, sends nothing, and returns when the server has closed the connection. */
  static void awaitItsEnd(int port) throws IOException {
    try (Socket silent = new Socket(InetAddress.getLoopbackAddress(), port)) {
      silent.setSoTimeout((int) GenerousWaits.TIMEOUT.toMillis());
      assertThat(silent.getInputStream().read()).isEqualTo(-1);
    }
  }
}
