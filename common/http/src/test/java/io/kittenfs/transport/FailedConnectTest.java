package io.kittenfs.transport;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.Uninterruptibles;
import io.kittenfs.model.cluster.NodeUrl;
import io.kittenfs.tls.NodeTls;
import io.kittenfs.tls.TlsFiles;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.eclipse.jetty.client.Request;
import org.eclipse.jetty.client.Result;
import org.eclipse.jetty.client.transport.HttpDestination;
import org.junit.jupiter.api.Test;

/** A connection that cannot be opened aborts no request that another one has sent. */
class FailedConnectTest {
  private static final byte[] RESPONSE =
      "HTTP/1.1 204 No Content\r\n\r\n".getBytes(StandardCharsets.US_ASCII);

  private final AtomicBoolean connects = new AtomicBoolean(true);
  private final CountDownLatch ended = new CountDownLatch(1);

  @Test
  void aWaitingRequestFailsUnsentEvenIfAConnectionBecomesFree() throws Exception {
    try (ServerSocket server = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());
        JettyConnections connections = onlyOneConnection()) {
      NodeUrl node = new NodeUrl(NodeUrl.Scheme.HTTP, "127.0.0.1", server.getLocalPort());
      CompletableFuture<Result> busy = send(connections.newRequest(node));
      try (Socket only = server.accept()) {
        assertThat(only.getInputStream().read()).isEqualTo('G');
        // The connection becomes free between the failures of the two requests that wait.
        Request first = connections.newRequest(node);
        first.send(failed -> answer(only, busy));
        Request second = connections.newRequest(node);
        CompletableFuture<Result> result = send(second);

        ((HttpDestination) connections.destination(first)).failed(new ConnectException());

        assertThat(result.join().getFailure()).isInstanceOf(ConnectException.class);
        assertThat(NodeHttp.howMuchWasSent(second, result.join().getFailure()))
            .isEqualTo(NodeHttp.SendProgress.NOTHING);
      } finally {
        ended.countDown();
      }
    }
  }

  private JettyConnections onlyOneConnection() {
    return new JettyConnections(
        address -> {
          if (!connects.getAndSet(false)) {
            Uninterruptibles.awaitUninterruptibly(ended);
          }
          return address;
        },
        new NodeTls(TlsFiles.NONE));
  }

  private static CompletableFuture<Result> send(Request request) {
    CompletableFuture<Result> result = new CompletableFuture<>();
    request.send(result::complete);
    return result;
  }

  private static void answer(Socket connection, CompletableFuture<Result> request) {
    try {
      connection.getOutputStream().write(RESPONSE);
    } catch (IOException e) {
      request.completeExceptionally(e);
    }
    assertThat(request.join().isSucceeded()).isTrue();
  }
}
