package io.kittenfs.transport;

import io.kittenfs.tasks.SystemScheduler;
import io.kittenfs.tls.NodeTls;
import io.kittenfs.tls.TlsFiles;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Creates clients for tests. */
public final class TestClients {
  private TestClients() {}

  /** A client of this cluster with its own connections, without a secret or TLS. */
  public static NodeClient of(Supplier<Optional<UUID>> cluster) {
    return new NodeClient(
        cluster,
        Optional.empty(),
        new JettyConnections(UnaryOperator.identity(), new NodeTls(TlsFiles.NONE)),
        new SystemScheduler());
  }
}
