package io.kittenfs.transport;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.kittenfs.access.http.GuardedRoutes;
import io.kittenfs.model.cluster.NodeAddress;
import io.kittenfs.model.cluster.NodeUrl;
import io.kittenfs.tasks.SystemScheduler;
import io.kittenfs.tls.NodeTls;
import io.kittenfs.tls.TlsFiles;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import org.eclipse.jetty.client.Request;
import org.junit.jupiter.api.Test;

/** Requests to other nodes carry the credentials of the cluster. */
class NodesShowTheirCredentialsTest {
  private final List<List<String>> shown = new CopyOnWriteArrayList<>();

  @Test
  void inEveryRequest() throws Exception {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          shown.add(List.copyOf(exchange.getRequestHeaders().get("Authorization")));
          exchange.sendResponseHeaders(204, -1);
          exchange.close();
        });
    server.start();
    NodeAddress node =
        NodeAddress.ofMaster(new NodeUrl("127.0.0.1", server.getAddress().getPort()));
    try (NodeClient client =
        new NodeClient(
            Optional::empty,
            Optional.of(GuardedRoutes.CLUSTER),
            new JettyConnections(UnaryOperator.identity(), new NodeTls(TlsFiles.NONE)),
            new SystemScheduler())) {
      Request request = client.http().request(node, "GET", RequestTarget.of("/"));
      assertThat(client.http().call(request, Duration.ofMinutes(1))).isEmpty();
    } finally {
      server.stop(0);
    }

    assertThat(shown).containsExactly(List.of(GuardedRoutes.CLUSTER.nodeCredentials()));
  }
}
